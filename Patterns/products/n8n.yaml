product: n8n
images: [n8nio/n8n, docker.n8n.io/n8nio/n8n]
ready:
  - 'n8n ready on {}, port'
  - 'Editor is now accessible via:'
refuses:
  - says: 'There was an error initializing DB{cause}'
    class: connection-refused
    object: DB_POSTGRESDB_HOST
    means: n8n does not reach its database, or the login is refused; the next line says which.
    fix: Check DB_POSTGRESDB_HOST, DB_POSTGRESDB_USER and DB_POSTGRESDB_PASSWORD, and let it wait for a healthy database.
    source: seen in public reports
  - says: 'Mismatching encryption keys. The encryption key in the settings file {path} does not match the N8N_ENCRYPTION_KEY env var.'
    class: setting-invalid
    object: N8N_ENCRYPTION_KEY
    means: The variable and the key in the volume differ.
    fix: Set the variable to the key in the file; a new key makes all stored credentials unreadable.
    source: n8n-io/n8n packages/core/src/instance-settings/instance-settings.ts @041638865a3d
  - says: 'Error parsing n8n-config file "{path}". It does not seem to be valid JSON.'
    class: data-damaged
    object: '{path}'
    means: The settings file is damaged.
    fix: Restore it; the key in it is needed for the credentials.
    source: n8n-io/n8n packages/core/src/instance-settings/instance-settings.ts @041638865a3d
  - says: "n8n's port {port} is already in use. Do you have another instance of n8n running already?"
    class: port-taken
    object: '{port}'
    means: Port {port} is already in use.
    fix: Stop the other instance or set N8N_PORT.
    source: n8n-io/n8n packages/cli/src/abstract-server.ts
  - says: "EACCES: permission denied, open '/home/node/.n8n/config'"
    class: path-not-permitted
    object: /home/node/.n8n
    means: The mounted folder does not belong to uid 1000.
    fix: Give /home/node/.n8n to the user that the container runs as.
    source: libuv/libuv include/uv.h @6179e7af8; n8n-io/n8n docker/images/n8n/Dockerfile
  - says: 'Failed to start worker because of missing encryption key.'
    class: setting-missing
    object: N8N_ENCRYPTION_KEY
    means: A worker has no key.
    fix: Give the same N8N_ENCRYPTION_KEY to main and workers.
    source: seen in public reports
harmless:
  - says: 'Permissions 0{} for n8n settings file {} are too wide.'
    why: Ignored for now; N8N_ENFORCE_SETTINGS_FILE_PERMISSIONS=true corrects it.
  - says: 'No encryption key found - Auto-generating and saving to:'
    why: Normal at the first start; keep that volume.
  - says: 'Last session crashed'
    why: The last stop was not clean; it starts again.
data:
  - {path: /home/node/.n8n}
