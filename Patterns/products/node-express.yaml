product: node-express
title: Node.js or npm
images: [node]
rules:
  - match: "Error: Cannot find module '{module}'"
    class: module-missing
    object: '{module}'
    meaning: The program or one of its packages is not in the image, or a bind mount hides node_modules.
    fix: Run npm install in the image. If the code is mounted, add the volume /app/node_modules so that the packages of the image stay visible.
    source: seen in public reports
  - match: "Error: Cannot find module 'node:{}'"
    class: module-missing
    meaning: The module is built into newer versions of Node.js, and cannot be installed.
    fix: Use an image with a newer Node.js.
    source: seen in public reports
  - match: 'getaddrinfo ENOTFOUND {host}'
    class: name-not-resolved
    any-program: true
    object: '{host}'
    meaning: No service has that name on this network.
    fix: Use the name of the service in the compose file, and the same network.
    source: seen in public reports
  - match: 'listen EADDRINUSE: address already in use {address}:{port}'
    class: port-taken
    object: '{port}'
    meaning: The port is in use, often a second start inside the same container.
    fix: Stop the other process or change the port.
    source: libuv/libuv include/uv.h @6179e7af8
  - match: 'connect ECONNREFUSED {address}:{port}'
    class: connection-refused
    object: '{address}:{port}'
    meaning: Nothing listens there; 127.0.0.1 is the container itself.
    fix: Use the service name and the port inside the network; wait with depends_on and a healthcheck.
    source: libuv/libuv include/uv.h @6179e7af8
  - match: 'getaddrinfo EAI_AGAIN {host}'
    class: name-not-resolved
    any-program: true
    object: '{host}'
    meaning: The DNS lookup failed temporarily. This also happens when the service is not running.
    fix: Start that service first; check Docker's DNS for external names.
    source: libuv/libuv include/uv.h @6179e7af8
    examples:
      match:
        - |
          node-express-1  | Error: getaddrinfo EAI_AGAIN db
          node-express-1 exited with code 1
  - match: 'npm error Missing script: "{script}"'
    class: start-command-broken
    object: '{script}'
    meaning: package.json has no such script.
    fix: Correct the command.
    source: npm/cli lib/commands/run-script.js @780afc50e
  - match: ': invalid ELF header'
    class: wrong-platform
    object: node_modules
    meaning: The packages were installed on another system and then copied or mounted.
    fix: Put node_modules into .dockerignore and install inside the image.
    source: seen in public reports
  - match: 'JavaScript heap out of memory'
    class: out-of-memory
    object: NODE_OPTIONS
    meaning: The program needs more memory than Node.js may use.
    usual-fix: true
    fix: Set NODE_OPTIONS=--max-old-space-size=4096 and a memory limit above it.
    source: seen in public reports
  - match: 'npm notice New'
    role: noise
    meaning: An npm update notice; nothing is wrong.
  - match: 'DeprecationWarning: '
    role: noise
    meaning: A hint for the developer.
  - match: 'ExperimentalWarning: '
    role: noise
    meaning: A hint for the developer.
  - match: '(Use `node --trace-'
    role: noise
    meaning: A hint for the developer.
  - match: 'The ''X-Forwarded-For'' header is set but the Express ''trust proxy'' setting is false'
    class: setting-missing
    object: trust proxy
    any-program: true
    meaning: Express does not trust the proxy before it, so express-rate-limit counts all visitors as one.
    fix: >-
      If it runs behind your proxy, set Express's trust proxy to the exact number of proxies, in the code or with the
      application's own setting. Do not set it to true: visitors could then forge their address.
    source: >-
      express-rate-limit/express-rate-limit docs/guides/troubleshooting-proxy-issues.mdx @13235ed1; the wording is from
      public reports
    examples:
      match:
        - 'ValidationError: The ''X-Forwarded-For'' header is set but the Express ''trust proxy'' setting is false (default).'
