product: openfga
images: [openfga/openfga]
ready:
  - 'starting HTTP server on'
refuses:
  - says: "datastore requires migrations: at revision '{revision}', but requires '{needed}'"
    class: database-not-prepared
    object: openfga migrate
    means: The tables of the database are missing or older than this version.
    fix: Run the same image once with the command migrate and the same OPENFGA_DATASTORE_* settings before run.
    source: openfga/openfga pkg/storage/sqlcommon/sqlcommon.go @da9354f7
  - says:
      - 'initialize postgres datastore: {cause}'
      - 'initialize mysql datastore: {cause}'
    class: connection-refused
    object: OPENFGA_DATASTORE_URI
    means: The database cannot be opened.
    fix: Use the service name of the database in OPENFGA_DATASTORE_URI, the right password, and let it wait until the database is healthy.
    source: openfga/openfga cmd/run/run.go @da9354f7
  - says: "storage engine '{engine}' is unsupported"
    class: setting-invalid
    object: OPENFGA_DATASTORE_ENGINE
    means: The engine has a name that it does not know.
    fix: Set OPENFGA_DATASTORE_ENGINE to postgres, mysql, sqlite or memory.
    source: openfga/openfga cmd/run/run.go @da9354f7
  - says: "the playground only supports authn method 'none'"
    class: setting-invalid
    object: OPENFGA_PLAYGROUND_ENABLED
    means: The playground cannot run together with keys or OIDC.
    fix: Set OPENFGA_PLAYGROUND_ENABLED=false.
    source: openfga/openfga cmd/run/run.go @da9354f7
  - says:
      - "'authn.oidc.issuer' config must be set when authn method is 'oidc'"
      - "'authn.oidc.audience' config must be set when authn method is 'oidc'"
    class: setting-missing
    object: OPENFGA_AUTHN_OIDC_ISSUER
    means: OIDC is chosen, but not all of its settings are given.
    fix: Set OPENFGA_AUTHN_OIDC_ISSUER and OPENFGA_AUTHN_OIDC_AUDIENCE.
    source: openfga/openfga pkg/server/config/config.go @da9354f7
  - says:
      - "'http.tls.cert' and 'http.tls.key' configs must be set"
      - "'grpc.tls.cert' and 'grpc.tls.key' configs must be set"
    class: setting-missing
    object: OPENFGA_HTTP_TLS_CERT
    means: TLS is turned on without a certificate and its key.
    fix: Give both paths, or turn TLS off behind a proxy.
    source: openfga/openfga pkg/server/config/config.go @da9354f7
