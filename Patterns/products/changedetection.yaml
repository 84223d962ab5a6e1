product: changedetection
images: [ghcr.io/dgtlmoon/changedetection.io, dgtlmoon/changedetection.io, lscr.io/linuxserver/changedetection.io]
repository: https://github.com/dgtlmoon/changedetection.io
data:
  - {path: /datastore}
rules:
  - match: 'wsgi starting up on http'
    role: ready
  - match: "Error connecting to the browser - Exception '{cause}'"
    class: connection-refused
    object: PLAYWRIGHT_DRIVER_URL
    meaning: The browser container does not answer.
    fix: 'Start it on the same network and set PLAYWRIGHT_DRIVER_URL to ws:// with its service name and port.'
    source: dgtlmoon/changedetection.io changedetectionio/content_fetchers/puppeteer.py @fce24780
  - match: 'Error connecting to the browser, check your browser connection address'
    class: setting-invalid
    object: PLAYWRIGHT_DRIVER_URL
    meaning: 'The address does not begin with ws:// or wss://.'
    fix: 'Set PLAYWRIGHT_DRIVER_URL=ws://SERVICE:3000 without quotes.'
    source: dgtlmoon/changedetection.io changedetectionio/content_fetchers/puppeteer.py @fce24780
  - match: 'Error while trying to connect the browser, Code {code}'
    class: refused-by-policy
    object: PLAYWRIGHT_DRIVER_URL
    meaning: The browser service refuses the connection.
    fix: Check its token and the list of allowed addresses.
    source: dgtlmoon/changedetection.io changedetectionio/content_fetchers/puppeteer.py @fce24780
  - match: "ERROR: JSON DB or Proxy List JSON at '{path}' appears to be corrupt, aborting."
    class: data-damaged
    object: '{path}'
    meaning: The list of watches or proxies is truncated.
    fix: >-
      Stop the container and copy the folder, then correct the JSON file where the next line says that it is invalid.
      Only if that fails, restore this one file from a backup; its later changes are lost.
    replaces-data: true
    source: dgtlmoon/changedetection.io changedetectionio/__init__.py @fce24780
    examples:
      match:
        - |
          changedetection-1  | 2026-01-05 10:00:00.000 | CRITICAL | changedetectionio:main:145 - ERROR: JSON DB or Proxy List JSON at '/datastore/url-watches.json' appears to be corrupt, aborting.
          changedetection-1 exited with code 1
      no-match:
        - 'ERROR: JSON DB or Proxy List JSON at ''/data/main.db'' appears to be corrupt, aborting: No space left on device'
  - match: "ERROR: Directory path for the datastore '{path}' does not exist, cannot start"
    class: file-missing
    object: '{path}'
    meaning: The data folder is not mounted.
    fix: Mount a volume at /datastore.
    source: dgtlmoon/changedetection.io changedetectionio/__init__.py @fce24780
  - match: 'Cannot start SSL/HTTPS mode, Please be sure that'
    class: file-missing
    object: SSL_CERT_FILE
    meaning: Certificate or key are not in the container.
    fix: Mount both files, or leave out SSL_CERT_FILE and SSL_PRIVKEY_FILE behind a reverse proxy.
    source: dgtlmoon/changedetection.io changedetectionio/__init__.py @fce24780
  - match: 'Failed to create initial changedetection.json: {cause}'
    class: path-not-permitted
    object: /datastore
    meaning: The data folder cannot be written.
    fix: Make the container's user the owner of the mounted folder.
    source: dgtlmoon/changedetection.io changedetectionio/store/__init__.py @fce24780
    examples:
      match:
        - |
          changedetection-1  | Failed to create initial changedetection.json: [Errno 13] Permission denied: '/datastore/changedetection.json'
          changedetection-1 exited with code 1
  - match: 'Error while trying update_{number}'
    class: data-version
    object: 'update_{number}'
    meaning: A data migration step failed.
    fix: >-
      Stop the container and copy the data folder. Remove the reason that the log names, and start again. Only if the
      migration still fails, use the earlier image with the backup from before this step; changes since the backup are
      lost.
    source: dgtlmoon/changedetection.io changedetectionio/store/updates.py @fce24780
    examples:
      match:
        - |
          changedetection-1  | Error while trying update_12
  - match: 'Legacy datastore detected at'
    role: noise
    meaning: It migrates old data to the new format and continues.
  - match: 'Applying update_'
    role: noise
    meaning: An ordinary step after an upgrade, logged as critical.
  - match: 'MIGRATION COMPLETED SUCCESSFULLY!'
    role: noise
    meaning: A success message, logged as critical.
