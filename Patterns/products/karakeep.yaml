product: karakeep
images: [ghcr.io/karakeep-app/karakeep, ghcr.io/hoarder-app/hoarder]
repository: https://github.com/karakeep-app/karakeep
data:
  - {path: /data}
rules:
  - match: '[Crawler] Failed to connect to the browser instance, will retry in 5 secs'
    class: connection-refused
    object: BROWSER_WEB_URL
    meaning: The Chrome container does not answer, so pages are saved without pictures.
    fix: 'Start the service chrome on the same network and set BROWSER_WEB_URL=http://chrome:9222.'
    source: karakeep-app/karakeep apps/workers/workers/crawler/browser.ts @7ca5ee23
  - match: 'NEXTAUTH_SECRET is not set'
    class: setting-missing
    object: NEXTAUTH_SECRET
    meaning: The authentication secret is missing.
    fix: 'Set it in .env to the result of `openssl rand -base64 36`.'
    source: karakeep-app/karakeep packages/shared/config.ts @7ca5ee23
  - class: database-not-prepared
    match:
      - 'no such table: bookmarks'
      - 'no such table: tasks'
    object: DATA_DIR
    meaning: Two components use different data folders, or the tables were never created.
    fix: Set DATA_DIR=/data and mount one volume there.
    source: karakeep-app/karakeep#568
  - match: "Browser connect on demand is enabled, won't proactively start the browser instance"
    role: noise
    meaning: As configured.
  - match: '[Crawler] Not defined in the server configuration BROWSER_COOKIE_PATH'
    role: noise
    meaning: Optional.
