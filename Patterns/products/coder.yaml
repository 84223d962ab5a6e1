product: coder
images: [ghcr.io/coder/coder]
repository: https://github.com/coder/coder
data:
  - {path: /home/coder/.config, note: 'where there is no PostgreSQL of its own'}
rules:
  - match: 'Started HTTP listener at'
    role: ready
  - match: 'The built-in PostgreSQL cannot run as the root user.'
    class: setting-missing
    object: CODER_PG_CONNECTION_URL
    meaning: Without an external database it must not run as root.
    fix: 'Add a PostgreSQL service and set CODER_PG_CONNECTION_URL, or remove user: root.'
    source: coder/coder cli/server.go
  - match: 'access-url must include a scheme'
    class: setting-invalid
    object: CODER_ACCESS_URL
    meaning: 'The address has no http:// or https://.'
    fix: 'Write CODER_ACCESS_URL=https://coder.example.com.'
    source: coder/coder cli/server.go
  - match: 'TLS is disabled. Enable with --tls-enable or specify a HTTP address'
    class: setting-missing
    object: CODER_HTTP_ADDRESS
    meaning: There is no address to listen at.
    fix: 'Set CODER_HTTP_ADDRESS=0.0.0.0:7080 (3000 in old versions).'
    source: coder/coder cli/server.go
  - match: 'Opening tunnel so workspaces can connect to your deployment.'
    role: noise
    meaning: Normal without CODER_ACCESS_URL.
