product: vault
images: [hashicorp/vault, vault]
repository: https://github.com/hashicorp/vault
data:
  - {path: /vault/file, uid: 100}
  - {path: /vault/logs, uid: 100}
rules:
  - match: 'Vault server started!'
    role: ready
  - match: 'error loading configuration from {file}: {cause}'
    class: setting-invalid
    object: '{file}'
    meaning: The configuration has an error.
    fix: Correct {file}.
    source: openbao/openbao internal/command/agent.go @df6ce2ce
  - match: 'A storage backend must be specified'
    class: setting-missing
    object: storage
    meaning: 'There is no storage section: the configuration was not read, or server runs without -dev.'
    fix: 'Mount the file into /vault/config and keep command: server.'
    source: openbao/openbao internal/command/server.go @df6ce2ce
  - match: 'Error initializing storage of type {type}: {cause}'
    class: path-not-permitted
    meaning: The data folder cannot be created or written, or the storage service does not respond.
    fix: 'Start the storage service first, or make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R vault:vault /vault/file`'
    source: openbao/openbao internal/command/server.go @df6ce2ce
    examples:
      match:
        - |
          vault-1  | Error initializing storage of type raft: open /vault/data/vault.db: permission denied
          vault-1 exited with code 1
  - match: 'Error initializing listener of type {type}: {cause}'
    class: port-taken
    object: '8200'
    meaning: The port or the certificate cannot be used.
    fix: Free the port, or correct the paths of certificate and key.
    source: openbao/openbao internal/command/server.go @df6ce2ce
  - match: 'Vault is sealed'
    class: not-ready-yet
    object: sealed
    meaning: After each start it must be unsealed before it answers.
    fix: Set up automatic unsealing, or enter the keys at the prompt of `vault operator unseal`.
    source: openbao/openbao internal/command/format.go @df6ce2ce
  - match: 'http: server gave HTTP response to HTTPS client'
    class: protocol-mismatch
    object: VAULT_ADDR
    meaning: The client uses https and the server runs without TLS.
    fix: >-
      Give Vault's listener a tls_cert_file and tls_key_file. For a development server, decide whether to use http:// in
      VAULT_ADDR instead: that sends tokens and secrets unencrypted.
    source: tailscale/go src/net/http/client.go @32975027
    examples:
      match:
        - |
          vault-1  | http: server gave HTTP response to HTTPS client
          vault-1 exited with code 1
  - match: 'Failed to lock memory'
    class: kernel-setting
    object: IPC_LOCK
    meaning: Vault tries to keep its memory out of swap, and the container does not allow it.
    fix: 'Add IPC_LOCK to cap_add of the service, so that Vault can keep secrets out of swap.'
    source: hashicorp/vault
    examples:
      match:
        - |
          vault-1  | ERROR Failed to lock memory
          vault-1 exited with code 1
  - match: 'Could not chown /vault/config (may not have appropriate permissions)'
    role: noise
    meaning: A read-only mount; fine if it can be read.
  - match: 'You may need to set the following environment variables'
    role: noise
    meaning: Printed in dev mode.
  - match: Couldn't start vault with IPC_LOCK. Disabling IPC_LOCK, please use --cap-add IPC_LOCK
    role: noise
    meaning: The entrypoint prints it whenever the capability is missing, and continues.
