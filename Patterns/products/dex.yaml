product: dex
images: [dexidp/dex, ghcr.io/dexidp/dex]
repository: https://github.com/dexidp/dex
data:
  - {path: /var/dex}
rules:
  - role: ready
    match:
      - 'listening (http) on'
  - match: 'failed to initialize storage connectors'
    class: setting-invalid
    object: connectors
    meaning: A connector is not accepted; the rest of the line says which.
    fix: Correct that entry below connectors:.
    source: dexidp/dex cmd/dex/serve.go @ab64ed77
