product: dex
images: [dexidp/dex, ghcr.io/dexidp/dex]
ready:
  - 'msg="listening on"'
  - '"msg":"listening on"'
  - 'listening (http) on'
refuses:
  - says: 'failed to initialize storage connectors'
    class: setting-invalid
    object: connectors
    means: A connector is not accepted; the rest of the line says which.
    fix: Correct that entry below connectors:.
    source: dexidp/dex cmd/dex/serve.go @ab64ed77
data:
  - {path: /var/dex}
