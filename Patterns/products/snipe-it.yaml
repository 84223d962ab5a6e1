product: snipe-it
images: [snipe/snipe-it, lscr.io/linuxserver/snipe-it, linuxserver/snipe-it]
repository: https://github.com/snipe/snipe-it
data:
  - {path: /var/lib/snipeit, note: 'uploads, keys and backups'}
rules:
  - match: 'success: apache entered RUNNING state'
    role: ready
  - match: 'Please re-run this container with an environment variable $APP_KEY'
    class: setting-missing
    object: APP_KEY
    meaning: There is no key, so it prints an example and stops.
    fix: 'For an existing database, set APP_KEY to the old key. For a new one, do not use the key in the log; set APP_KEY to base64: followed by the result of `openssl rand -base64 32`, and keep it.'
    source: snipe/snipe-it docker/startup.sh @5aa5c480
    examples:
      match:
        - |
          snipe-it-1  | Please re-run this container with an environment variable $APP_KEY
          snipe-it-1 exited with code 1
  - match: 'error: both {variable} and {file} are set (but are exclusive)'
    class: setting-invalid
    object: '{variable}'
    meaning: A value is set both directly and as a file.
    fix: Keep one of the two.
    source: snipe/snipe-it docker/startup.sh @5aa5c480
  - match: 'Your APP_URL in your .env is misconfigured - it is:'
    class: setting-invalid
    object: APP_URL
    meaning: The public address does not match.
    fix: 'Set APP_URL to the address in the browser, with https:// and no slash at the end.'
    source: snipe/snipe-it app/Providers/AppServiceProvider.php @5aa5c480
  - class: setting-invalid
    match:
      - 'The MAC is invalid.'
      - 'MAC is invalid.'
    object: APP_KEY
    meaning: Stored values were encrypted with a different APP_KEY.
    fix: Set APP_KEY back to the earlier key.
    source: grokability/snipe-it#1992
  - class: setting-invalid
    match:
      - 'The only supported ciphers are AES-128-CBC and AES-256-CBC with the correct key lengths.'
      - 'Unsupported cipher or incorrect key length.'
    object: APP_KEY
    meaning: The key was truncated or changed.
    fix: 'Copy the whole key, with base64: in front, and without quotes in an env file.'
    source: grokability/snipe-it#8390
