product: chroma
images: [chromadb/chroma, ghcr.io/chroma-core/chroma]
repository: https://github.com/chroma-core/chroma
data:
  - {path: /data, note: 1.0 and later; /chroma/chroma before}
rules:
  - match: 'You are using a deprecated configuration of Chroma.'
    class: setting-invalid
    meaning: The configuration still has settings from versions before 0.4.
    fix: Remove old settings such as chroma_db_impl. Back up existing data, and convert it with chroma-migrate.
    source: chroma-core/chroma chromadb/config.py @93652ec0
    examples:
      match:
        - |
          chroma-1  | You are using a deprecated configuration of Chroma.
          chroma-1 exited with code 1
  - match: 'The v1 API is deprecated. Please use /v2 apis'
    class: protocol-mismatch
    object: /api/v1
    meaning: The client is older than the server.
    fix: Use the client version that matches the server.
    source: chroma-core/chroma rust/frontend/src/server.rs @93652ec0
    examples:
      match:
        - |
          chroma-1  | The v1 API is deprecated. Please use /v2 apis
  - match: "Missing required config value '{key}'"
    class: setting-missing
    object: '{key}'
    meaning: A setting is not given.
    fix: Set {key}.
    source: chroma-core/chroma chromadb/config.py @93652ec0
  - match: 'Could not connect to tenant {tenant}. Are you sure it exists?'
    class: database-not-prepared
    object: default_tenant
    meaning: The client cannot reach the server or the tenant is missing.
    fix: Check host and port; use the default tenant.
    source: chroma-core/chroma chromadb/api/async_client.py @93652ec0
  - match: 'Your system has an unsupported version of sqlite3.'
    class: module-missing
    object: sqlite3
    meaning: The base image is too old; this only happens with custom images.
    fix: Use the official image or a newer base.
    source: chroma-core/chroma chromadb/__init__.py @93652ec0
  - match: 'no such column: collections.topic'
    class: data-version
    object: chroma.sqlite3
    meaning: The data and the program are from different versions; client and server too may differ.
    fix: Use the version that wrote the data; upgrades migrate it, but downgrades do not work.
    source: seen in public reports
    examples:
      match:
        - |
          chroma-1  | sqlite3.OperationalError: no such column: collections.topic
          chroma-1 exited with code 1
