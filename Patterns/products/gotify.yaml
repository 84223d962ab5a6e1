product: gotify
images: [gotify/server, ghcr.io/gotify/server]
repository: https://github.com/gotify/server
data:
  - {path: /app/data, note: 'database, images and plugins'}
rules:
  - match: 'Started listening for plain connection on'
    role: ready
  - match: 'Cannot initialize database error={cause}'
    class: connection-refused
    meaning: The database cannot be opened; the field error names the reason.
    fix: Check the database type and address in the settings. For SQLite, check that the file's folder is writable.
    source: gotify/server app.go @d543a8aa
    examples:
      match:
        - |
          gotify-1  | Cannot initialize database error="unsupported dialect: postgresql"
          gotify-1 exited with code 1
  - match: 'Cannot create uploaded images directory'
    class: path-not-permitted
    object: /app/data
    meaning: The data folder cannot be written.
    fix: Make the container's user the owner of the folder mounted at /app/data.
    source: gotify/server app.go @d543a8aa
    examples:
      match:
        - |
          gotify-1  | Cannot create uploaded images directory
          gotify-1 exited with code 1
  - match: 'Cannot create plugins directory'
    class: path-not-permitted
    object: /app/data
    meaning: The data folder cannot be written.
    fix: Make the container's user the owner of the folder mounted at /app/data.
    source: gotify/server app.go @d543a8aa
    examples:
      match:
        - |
          gotify-1  | Cannot create plugins directory
          gotify-1 exited with code 1
  - match: 'CertFile and CertKey must be set to use HTTPS when LetsEncrypt is disabled'
    class: setting-missing
    object: GOTIFY_SERVER_SSL_CERTFILE
    meaning: https is on without a certificate.
    fix: 'Mount the certificate and its key, and set GOTIFY_SERVER_SSL_CERTFILE and GOTIFY_SERVER_SSL_CERTKEY to their paths.'
    source: gotify/server runner/runner.go @d543a8aa
    examples:
      match:
        - 'ERROR CertFile and CertKey must be set to use HTTPS when LetsEncrypt is disabled'
  - match: "Let's Encrypt TOS must be accepted to use Let's Encrypt"
    class: setting-missing
    object: GOTIFY_SERVER_SSL_LETSENCRYPT_ACCEPTTOS
    meaning: The terms of Let's Encrypt are not accepted.
    fix: Set GOTIFY_SERVER_SSL_LETSENCRYPT_ACCEPTTOS=true.
    source: gotify/server runner/runner.go @d543a8aa
