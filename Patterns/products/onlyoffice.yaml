product: onlyoffice
images: [onlyoffice/documentserver, onlyoffice/documentserver-ee, onlyoffice/documentserver-de]
repository: https://github.com/ONLYOFFICE/Docker-DocumentServer
data:
  - {path: /var/www/onlyoffice/Data, note: 'certificates'}
  - {path: /var/lib/onlyoffice}
rules:
  - match: 'Express server listening on port 8000'
    role: ready
  - match: 'Waiting for connection to the {host} host on port {port}'
    class: connection-refused
    object: DB_HOST
    meaning: It waits indefinitely for this service.
    fix: 'Check that {host} runs and is on the same network; a mount over /var/lib/postgresql or /var hides the built-in one.'
    source: ONLYOFFICE/Docker-DocumentServer run-document-server.sh @ce582025
  - match: 'unknown database type'
    class: setting-invalid
    object: DB_TYPE
    meaning: The kind of database has an unknown name.
    fix: Set DB_TYPE to postgres, mariadb, mysql, mssql or oracle.
    source: ONLYOFFICE/Docker-DocumentServer run-document-server.sh @ce582025
  - match: 'checkJwt error: name = JsonWebTokenError'
    class: wrong-credentials
    object: JWT_SECRET
    meaning: The other program signs with another secret.
    fix: Set the same JWT_SECRET here and in Nextcloud, Seafile or the like.
    source: ONLYOFFICE/server DocService/sources/DocsCoServer.js
  - match: 'is not allowed. Because, It is private IP address.'
    class: refused-by-policy
    object: ALLOW_PRIVATE_IP_ADDRESS
    meaning: It may not fetch the document from an address in a private network.
    fix: >-
      Give it a public URL for the document storage. If there is none, decide whether to set
      ALLOW_PRIVATE_IP_ADDRESS=true with JWT enabled: that lets its clients reach your private network through it.
    source: ONLYOFFICE/DocumentServer#2268
    examples:
      match:
        - |
          onlyoffice-1  | Error: DNS lookup 172.18.0.3(family:4, host:files) is not allowed. Because, It is private IP address.
          onlyoffice-1 exited with code 1
  - class: tls
    match:
      - 'error downloadFile:url={url};attempt={number};code:DEPTH_ZERO_SELF_SIGNED_CERT'
      - 'code:UNABLE_TO_VERIFY_LEAF_SIGNATURE'
    object: USE_UNAUTHORIZED_STORAGE
    meaning: It does not trust the certificate of the program that holds the document.
    fix: Mount the CA as extra-ca-certs.pem below /var/www/onlyoffice/Data/certs.
    source: ONLYOFFICE/onlyoffice-owncloud#181
    examples:
      match:
        - |
          onlyoffice-1  | error downloadFile:url=https://cloud.example.com/report.docx;attempt=1;code:DEPTH_ZERO_SELF_SIGNED_CERT
  - match: 'JWT is enabled by default. A random secret is generated automatically.'
    role: noise
    meaning: Set JWT_SECRET so that the secret stays the same.
  - match: 'Failed to subscribe to plugin folder updates.'
    role: noise
    meaning: Only new plugins need a restart.
  - match: 'Express server listening on port'
    role: noise
    meaning: The server is listening; it logs this normal message at WARN level.
  - match: 'update cluster with'
    role: noise
    meaning: An ordinary line at WARN.
  - match: 'Variable {} is deprecated. Use'
    role: noise
    meaning: The old name still works.
