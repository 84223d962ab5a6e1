product: openfga
images: [openfga/openfga]
repository: https://github.com/openfga/openfga
rules:
  - match: 'starting HTTP server on'
    role: ready
  - match: "datastore requires migrations: at revision '{revision}', but requires '{needed}'"
    class: database-not-prepared
    object: openfga migrate
    meaning: The tables of the database are missing or older than this version.
    fix: If the database has data, back it up first. Run the same image once with the command migrate and the same OPENFGA_DATASTORE_* settings before run.
    source: openfga/openfga pkg/storage/sqlcommon/sqlcommon.go @da9354f7
    examples:
      match:
        - |
          openfga-1  | datastore requires migrations: at revision '3', but requires '4'
          openfga-1 exited with code 1
  - class: connection-refused
    match:
      - 'initialize postgres datastore: {cause}'
      - 'initialize mysql datastore: {cause}'
    object: OPENFGA_DATASTORE_URI
    meaning: The database cannot be opened.
    fix: Use the service name of the database in OPENFGA_DATASTORE_URI, the right password, and let it wait until the database is healthy.
    source: openfga/openfga cmd/run/run.go @da9354f7
  - match: "storage engine '{engine}' is unsupported"
    class: setting-invalid
    object: OPENFGA_DATASTORE_ENGINE
    meaning: The storage engine name is not recognised.
    fix: Set OPENFGA_DATASTORE_ENGINE to postgres, mysql, sqlite or memory.
    source: openfga/openfga cmd/run/run.go @da9354f7
  - match: "the playground only supports authn method 'none'"
    class: setting-invalid
    object: OPENFGA_PLAYGROUND_ENABLED
    meaning: The playground cannot run together with keys or OIDC.
    fix: Set OPENFGA_PLAYGROUND_ENABLED=false.
    source: openfga/openfga cmd/run/run.go @da9354f7
  - class: setting-missing
    match:
      - "'authn.oidc.issuer' config must be set when authn method is 'oidc'"
      - "'authn.oidc.audience' config must be set when authn method is 'oidc'"
    object: OPENFGA_AUTHN_OIDC_ISSUER
    meaning: OIDC is chosen, but not all of its settings are given.
    fix: Set OPENFGA_AUTHN_OIDC_ISSUER and OPENFGA_AUTHN_OIDC_AUDIENCE.
    source: openfga/openfga pkg/server/config/config.go @da9354f7
  - class: setting-missing
    match:
      - "'http.tls.cert' and 'http.tls.key' configs must be set"
      - "'grpc.tls.cert' and 'grpc.tls.key' configs must be set"
    object: OPENFGA_HTTP_TLS_CERT
    meaning: TLS is turned on without a certificate and its key.
    fix: 'Mount the certificate and its key, and set both paths.'
    source: openfga/openfga pkg/server/config/config.go @da9354f7
    examples:
      match:
        - 'Error: ''http.tls.cert'' and ''http.tls.key'' configs must be set'
