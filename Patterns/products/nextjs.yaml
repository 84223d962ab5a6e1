product: nextjs
title: Next.js
images: [node]
rules:
  - role: ready
    match:
      - 'started server on'
  - match: "Could not find a production build in the '{folder}' directory."
    class: file-missing
    object: .next
    meaning: The build was not made or not copied, or a mount hides it.
    fix: Run next build in the Dockerfile, copy .next, and do not mount the source over it.
    source: vercel/next.js packages/next/src/export
  - match: 'Port {port} is in use, trying {other} instead.'
    class: listens-elsewhere
    object: '{port}'
    meaning: In development the server moves to another port than the published one.
    fix: Stop the other program, or use another port.
    source: vercel/next.js packages/next/src/server/lib/start-server.ts @00a54b9c16b6
  - match: 'Failed to handle request for {url}'
    class: program-bug
    object: '{url}'
    meaning: A page raised an error; the trace follows.
    fix: Check the stack trace. The usual cause is a service that server-side code cannot reach at localhost.
    source: vercel/next.js packages/next/src/server/lib/start-server.ts @00a54b9c16b6
    examples:
      match:
        - |
          nextjs-1  | Failed to handle request for /orders
  - match: 'TypeError: fetch failed{cause}'
    class: connection-refused
    meaning: A call on the server side failed; the cause is in the lines below.
    fix: Use the service name inside the stack, the public address only in the browser.
    source: nodejs/undici lib/web/fetch/index.js @7eb7c8ec8
