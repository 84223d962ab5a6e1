product: joplin-server
images: [joplin/server]
repository: https://github.com/laurent22/joplin
rules:
  - match: 'Invalid origin: '
    class: refused-by-policy
    object: APP_BASE_URL
    meaning: The page was opened at a URL that differs from the configured one.
    fix: Set APP_BASE_URL to exactly the address in the browser, with its port.
    source: laurent22/joplin packages/server/src/utils/routeUtils.ts @db966f91
