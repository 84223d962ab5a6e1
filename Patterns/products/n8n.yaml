product: n8n
images: [n8nio/n8n, docker.n8n.io/n8nio/n8n]
repository: https://github.com/n8n-io/n8n
data:
  - {path: /home/node/.n8n, written: true}
rules:
  - role: ready
    match:
      - 'n8n ready on {}, port'
      - 'Editor is now accessible via:'
  - match: 'There was an error initializing DB{cause}'
    class: connection-refused
    object: DB_POSTGRESDB_HOST
    meaning: n8n cannot reach its database, or the login is refused; the next line says which.
    fix: Check DB_POSTGRESDB_HOST, DB_POSTGRESDB_USER and DB_POSTGRESDB_PASSWORD, and let it wait for a healthy database.
    source: seen in public reports
  - match: 'Mismatching encryption keys. The encryption key in the settings file {path} does not match the N8N_ENCRYPTION_KEY env var.'
    class: setting-invalid
    object: N8N_ENCRYPTION_KEY
    meaning: The variable and the key in the volume differ.
    fix: Set the variable to the key in the file; a new key makes all stored credentials unreadable.
    source: n8n-io/n8n packages/core/src/instance-settings/instance-settings.ts @041638865a3d
  - match: 'Error parsing n8n-config file "{path}". It does not seem to be valid JSON.'
    class: data-damaged
    object: '{path}'
    meaning: The settings file is damaged.
    fix: >-
      Copy the damaged file first, because the key in it is needed for the credentials. Then correct its JSON, keeping
      that key. Only if the key is gone, restore the file from a backup.
    replaces-data: true
    source: n8n-io/n8n packages/core/src/instance-settings/instance-settings.ts @041638865a3d
    examples:
      match:
        - |
          n8n-1  | Error parsing n8n-config file "/home/node/.n8n/config". It does not seem to be valid JSON.
          n8n-1 exited with code 1
      no-match:
        - 'Error parsing n8n-config file "/data/main.db". It does not seem to be valid JSON: No space left on device'
  - match: "n8n's port {port} is already in use. Do you have another instance of n8n running already?"
    class: port-taken
    object: '{port}'
    meaning: Port {port} is already in use.
    fix: Stop the other instance or set N8N_PORT.
    source: n8n-io/n8n packages/cli/src/abstract-server.ts
  - match: "EACCES: permission denied, open '/home/node/.n8n/config'"
    class: path-not-permitted
    object: /home/node/.n8n
    meaning: The mounted folder does not belong to uid 1000.
    fix: Make the container's user the owner of /home/node/.n8n.
    source: libuv/libuv include/uv.h @6179e7af8; n8n-io/n8n docker/images/n8n/Dockerfile
    examples:
      match:
        - |
          n8n-1  | EACCES: permission denied, open '/home/node/.n8n/config'
          n8n-1 exited with code 1
  - match: 'Failed to start worker because of missing encryption key.'
    class: setting-missing
    object: N8N_ENCRYPTION_KEY
    meaning: A worker has no key.
    fix: Give the same N8N_ENCRYPTION_KEY to main and workers.
    source: seen in public reports
  - match: 'Permissions 0{} for n8n settings file {} are too wide.'
    role: noise
    meaning: Ignored for now; N8N_ENFORCE_SETTINGS_FILE_PERMISSIONS=true corrects it.
  - match: 'No encryption key found - Auto-generating and saving to:'
    role: noise
    meaning: Normal at the first start; keep that volume.
  - match: 'Last session crashed'
    role: noise
    meaning: The last stop was not clean; it starts again.
  - match:
      - 'Unrecognized node type: n8n-nodes-base.executeCommand'
      - 'Unrecognized node type: n8n-nodes-base.localFileTrigger'
    class: refused-by-policy
    object: NODES_EXCLUDE
    meaning: n8n 2 turns off the nodes Execute Command and Local File Trigger by default.
    fix: >-
      Replace the node in the workflow. Decide whether to set NODES_EXCLUDE to a list without it instead: that lets
      everyone who edits workflows run commands or read files in the container.
    versions: ">=2"
    source: n8n-io/n8n-docs docs/2-0-breaking-changes.md @074081b3; the wording is from public reports
    examples:
      match:
        - 'Error: Unrecognized node type: n8n-nodes-base.executeCommand'
  - match: 'Error: Command "n8n" not found'
    class: start-command-broken
    meaning: Since 1.0, the image's entrypoint runs n8n itself, so the command must not name it again.
    fix: 'Remove the word n8n from command:, as in `command: worker`.'
    versions: ">=1"
    source: n8n-io/n8n-docs docs/1-0-migration-checklist.md @04f6a216; the wording is from public reports
    examples:
      match:
        - |
          n8n-1  | Error: Command "n8n" not found
          n8n-1 exited with code 1
  - match: 'Failed to start Python task runner in internal mode'
    role: noise
    meaning: Only Python in Code nodes is affected; since n8n 2 it needs the image n8nio/runners in external mode.
    source: n8n-io/n8n-docs docs/2-0-breaking-changes.md @074081b3; the wording is from its source code
    examples:
      match:
        - 'Failed to start Python task runner in internal mode. because Python 3 is missing from this system.'
