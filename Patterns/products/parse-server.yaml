product: parse-server
images: [parseplatform/parse-server, bitnami/parse]
repository: https://github.com/parse-community/parse-server
rules:
  - match: 'parse-server running on'
    role: ready
  - class: setting-missing
    match:
      - 'appId and masterKey are required'
      - 'You must provide an appId!'
      - 'You must provide a masterKey!'
    object: PARSE_SERVER_APPLICATION_ID
    meaning: The application ID and master key are not set.
    fix: Set PARSE_SERVER_APPLICATION_ID and PARSE_SERVER_MASTER_KEY.
    source: parse-community/parse-server src/ParseServer.js @7ea2a295
  - match: 'You must provide a serverURL!'
    class: setting-missing
    object: PARSE_SERVER_URL
    meaning: The server's own URL is not set.
    fix: 'Set PARSE_SERVER_URL=http://localhost:1337/parse.'
    source: parse-community/parse-server src/ParseServer.js @7ea2a295
  - match: 'Invalid key(s) found in Parse Server configuration: {keys}'
    class: setting-invalid
    meaning: These options are not known to this version.
    fix: 'Remove or rename {keys}.'
    source: parse-community/parse-server src/ParseServer.js @7ea2a295
  - match: 'A public server url is required for e-mail verification and password resets.'
    class: setting-missing
    object: PARSE_SERVER_PUBLIC_SERVER_URL
    meaning: Mails to users need the public address.
    fix: Set PARSE_PUBLIC_SERVER_URL.
    source: parse-community/parse-server src/Config.js @7ea2a295
  - match: "Request using master key rejected as the request IP address '{address}' is not set in Parse Server option 'masterKeyIps'."
    class: refused-by-policy
    object: PARSE_SERVER_MASTER_KEY_IPS
    meaning: The master key was used from an address that is not allowed; by default only localhost is.
    fix: "Add the address of your dashboard's container to PARSE_SERVER_MASTER_KEY_IPS."
    source: parse-community/parse-server src/middlewares.js @7ea2a295
  - match: 'Error on ParseServer.startApp: {cause}'
    class: connection-refused
    object: PARSE_SERVER_DATABASE_URI
    meaning: It could not start, usually because the database does not answer.
    fix: Use the service name in PARSE_SERVER_DATABASE_URI.
    source: parse-community/parse-server src/ParseServer.js @7ea2a295
  - match: 'DeprecationWarning: The Parse Server option'
    role: noise
    meaning: A hint for the next major version.
