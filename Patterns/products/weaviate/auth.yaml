product: weaviate
rules:
  - id: weaviate/auth/anonymous-refused
    title: A caller gave no credentials
    severity: warning
    match:
      - 'anonymous access not enabled. Please authenticate'
      - 'anonymous access not enabled, please provide an auth scheme'
    proves: A request without a key or token was refused; the line appears in the log of the client or of the server.
    proves-not: A fault of the server.
    also:
      - weaviate/client/status-unexpected
      - weaviate/replication/peer-unauthorized
    source: weaviate/weaviate usecases/auth/authentication/anonymous/middleware.go
    examples:
      match:
        - 'weaviate.exceptions.UnexpectedStatusCodeException: Meta endpoint! Unexpected status code: 401, with response body: {''code'': 401, ''message'': ''anonymous access not enabled. Please authenticate through one of the available methods: [API-keys]''}'
      no-match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"unauthorized: invalid api key","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/auth/authorizer-failed
    title: A node's authorization settings are invalid
    severity: error
    match:
      - 'cannot configure authorizer'
      - 'cannot enable adminlist and rbac at the same time'
    services: [weaviate]
    proves: The process exited because of its authorization settings.
    proves-not: Which of them, beyond the text.
    also:
      - weaviate/startup/config-invalid
    fix: Correct the AUTHORIZATION_ variable that the error names. Keep authorization enabled.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go
    examples:
      match:
        - '{"action":"startup","level":"error","msg":"cannot configure authorizer: x","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"invalid config: authorization: cannot enable adminlist and rbac at the same time","level":"error","msg":"could not load config","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/auth/credentials-not-expected
    title: A caller sent a key, but the server has no authentication configured
    severity: warning
    match:
      - 'no authentication scheme is configured (API Key or OIDC), but an ''Authorization'' header was provided'
      - 'oidc auth is not configured, please try another auth scheme'
    proves: The server knows no keys and refuses requests that bring one.
    proves-not: That the server should have keys.
    also:
      - weaviate/api/request-failed
      - weaviate/replication/peer-unauthorized
    source: weaviate/weaviate usecases/auth/authentication/composer/token_validation.go
    examples:
      match:
        - 'Unexpected status code: 401, with response body: {''code'': 401, ''message'': "no authentication scheme is configured (API Key or OIDC), but an ''Authorization'' header was provided. Please configure an auth scheme or remove the header for anonymous access"}'
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"oidc auth is not configured, please try another auth scheme or set up weaviate with OIDC configured","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"unauthorized: invalid api key","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/auth/denied
    title: A caller is not authorized for its request
    severity: warning
    match: 'authorization denied'
    where:
      action: '^authorize$'
      user: '{user:rest}'
    proves: The named user has no permission to do this.
    proves-not: That it should be allowed.
    source: weaviate/weaviate usecases/auth/authorization/rbac/authorizer.go @v1.32.5
    examples:
      match:
        - '{"action":"authorize","component":"RBAC","level":"error","msg":"authorization denied","request_action":"R","time":"2026-01-02T03:04:05Z","user":"anna"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/auth/survey-denied
    title: A key has no permission to read the cluster status
    severity: warning
    match: 'authorization denied'
    where:
      perm: ['^read_cluster$', '^read_nodes$', '^read_replicate$', '^read_tenants$']
    proves: A caller asked for the nodes, the leader or all shards, as monitors and logtriage do.
    proves-not: That any work failed. A client that needs the answer logs its own error.
    also:
      - weaviate/auth/denied
    fix: Give the monitor a key whose role may read the cluster and its nodes.
    source: weaviate/weaviate usecases/auth/authorization/rbac/authorizer.go @v1.39.0
    examples:
      match:
        - '{"action":"authorize","level":"error","msg":"authorization denied","perm":"read_cluster","resource":"","user":"anna"}'
        - '{"action":"authorize","level":"error","msg":"authorization denied","perm":"read_tenants","resource":"[Domain: tenants, Collection: Note, Tenant: *]","user":"anna"}'
      no-match:
        - '{"action":"authorize","level":"error","msg":"authorization denied","perm":"read_data","resource":"[Domain: data, Collection: Note, Tenant: *, Object: *]","user":"anna"}'

  - id: weaviate/auth/forbidden
    title: A caller lacks a permission
    severity: warning
    match:
      - 'user ''{user}''{} has insufficient permissions to {permission:rest}'
      - 'forbidden action: user {user:word} has insufficient permissions to {permission:rest}'
    unless: &anonymous
      - 'user ''anonymous'' has insufficient permissions'
      - 'user \''anonymous\'' has insufficient permissions'
      - 'user anonymous has insufficient permissions'
    proves: The named user has no permission to do this; the line appears in the log of the client or of the server.
    proves-not: That it should be allowed.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/auth/authorization/errors/errors.go
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"authorization, forbidden action: user ''anna'' has insufficient permissions to read_nodes [[Domain: nodes]]","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
        - 'Error: 403 {''message'': ''authorization, forbidden action: user \''anna\'' has insufficient permissions to R [data/Note]''}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/auth/anonymous-forbidden
    title: A caller without a key lacks a permission
    severity: warning
    match: *anonymous
    proves: The caller sent no key, and anonymous users may not do this.
    proves-not: That it has no key; it may only fail to send it.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/auth/authorization/adminlist/authorizer.go @v1.27.27
    examples:
      match:
        - 'ERROR status code: 403, error: {"error":[{"message":"forbidden: user ''anonymous'' has insufficient permissions to create schema/objects"}]}'
      no-match:
        - 'ERROR status code: 403, error: {"error":[{"message":"forbidden: user ''anna'' has insufficient permissions to create schema/objects"}]}'

  - id: weaviate/auth/key-refused
    title: A caller sent an invalid API key
    severity: warning
    match:
      - 'eaviate{}unauthorized: invalid api key'
      - 'status code: 401, error: {}code{}message{}unauthorized: invalid api key'
      - 'eaviate{}invalid api key, please provide a valid api key'
      - 'status code: 401, error: {}code{}message{}invalid api key, please provide a valid api key'
      - '/v1/{}unauthorized: invalid api key'
      - 'extract auth: unauthorized: invalid api key'
      - 'code{}401{}unauthorized: invalid api key'
    in: text
    proves: The request's key is not one that the server allows. The client or the server logs this line.
    proves-not: Which side has the wrong one.
    also:
      - weaviate/client/status-unexpected
      - weaviate/replication/peer-unauthorized
    source: weaviate/weaviate usecases/auth/authentication/apikey/client.go
    examples:
      match:
        - 'weaviate.exceptions.UnexpectedStatusCodeError: Meta endpoint! Unexpected status code: 401, with response body: {''code'': 401, ''message'': ''unauthorized: invalid api key''}.'
        - 'ERROR GET /v1/meta: status code: 401, error: {"code":401,"message":"unauthorized: invalid api key"}'
      no-match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"anonymous access not enabled. Please authenticate through one of the available methods: [API-keys]","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/auth/keys-invalid
    title: A node's API key settings are invalid
    severity: error
    match: 'invalid apikey config: {reason:rest}'
    proves: The lists of keys and users do not match, and the process exited.
    proves-not: Which entry is at fault, beyond the text.
    also:
      - weaviate/startup/auth-keys-failed
    source: weaviate/weaviate adapters/handlers/rest/configure_server.go
    examples:
      match:
        - '{"action":"api_keys_init","level":"fatal","msg":"apikey client could not start up: invalid apikey config: length of users and keys must match, alternatively provide single user for all keys","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"api_keys_init","error":"invalid apikey config: keys must be unique","level":"fatal","msg":"apikey client could not start up","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"api_keys_init","error":"failed to create directories: mkdir /var/lib/weaviate/raft: read-only file system","level":"fatal","msg":"apikey client could not start up","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/auth/oidc-failed
    title: A node could not set up OIDC and exited
    severity: error
    match: 'oidc client could not start up'
    where:
      action: '^oidc_init$'
    proves: The OIDC settings are incomplete, or the issuer could not be reached at startup.
    proves-not: 'Which of the two: see the error.'
    also:
      - weaviate/auth/oidc-issuer-unreachable
    check: Check the AUTHENTICATION_OIDC_ variables, and that the issuer's address answers from inside the container.
    source: weaviate/weaviate adapters/handlers/rest/configure_server.go
    examples:
      match:
        - '{"action":"oidc_init","error":"oidc init: could not setup provider: Get \"https://idp/.well-known/openid-configuration\": dial tcp: lookup idp: no such host","level":"fatal","msg":"oidc client could not start up","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"api_keys_init","error":"x","level":"fatal","msg":"apikey client could not start up","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/auth/oidc-issuer-unreachable
    title: The OIDC issuer could not be reached
    severity: error
    match: 'could not setup provider: {reason:rest}'
    services: [weaviate]
    proves: The address of the issuer did not answer at the start of this node.
    proves-not: Whether the address or the network is at fault.
    also:
      - weaviate/auth/oidc-failed
    check: Check the AUTHENTICATION_OIDC_ variables, and that the issuer's address answers from inside the container.
    source: weaviate/weaviate usecases/auth/authentication/oidc/middleware.go
    examples:
      match:
        - '{"action":"oidc_init","level":"fatal","msg":"oidc client could not start up: oidc init: could not setup provider: Get \"https://idp.example.com/.well-known/openid-configuration\": dial tcp: lookup idp.example.com: no such host","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/auth/oidc-tls-off
    title: The certificate of the OIDC issuer is not checked
    severity: warning
    match: 'TLS verification disabled for OIDC connections'
    proves: AUTHENTICATION_OIDC_INSECURE_SKIP_TLS_VERIFY is set.
    proves-not: That anybody uses it.
    fix: Give the node the issuer's CA certificate, so that it can check the certificate again.
    source: weaviate/weaviate usecases/auth/authentication/oidc/middleware.go @v1.37.0
    examples:
      match:
        - '{"action":"oidc_init","level":"warning","msg":"TLS verification disabled for OIDC connections","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/auth/policy-failed
    title: The permissions could not be evaluated
    severity: error
    match: 'failed to enforce policy'
    where:
      action: '^authorize$'
    proves: The permission check failed with an error for a request.
    proves-not: 'Why: see the error.'
    check: Read the reason in the line, and check the roles of the user who sent the request.
    source: weaviate/weaviate usecases/auth/authorization/rbac/authorizer.go
    examples:
      match:
        - '{"action":"authorize","error":"x","level":"error","msg":"failed to enforce policy","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
