product: openbao
images: [openbao/openbao, quay.io/openbao/openbao, ghcr.io/openbao/openbao]
ready:
  - 'OpenBao server started!'
refuses:
  - says: 'A storage backend must be specified'
    class: setting-missing
    object: storage
    means: 'There is no storage section: the configuration was not read.'
    fix: 'Mount the file into /openbao/config and keep command: server.'
    source: openbao/openbao internal/command/server.go @df6ce2ce
  - says: 'Error initializing storage of type {type}: {cause}'
    class: path-not-permitted
    object: '/openbao/file'
    means: The data folder cannot be written, or the storage service does not answer.
    fix: 'Give the folder to its user: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R openbao:openbao /openbao/file`'
    source: openbao/openbao internal/command/server.go @df6ce2ce
  - says: 'Error initializing listener of type {type}: {cause}'
    class: port-taken
    object: '8200'
    means: The port or the certificate cannot be used.
    fix: Free the port, or correct the paths of certificate and key.
    source: openbao/openbao internal/command/server.go @df6ce2ce
  - says: 'Vault is sealed'
    class: not-ready-yet
    object: bao operator unseal
    means: After each start it must be unsealed before it answers.
    fix: Run bao operator unseal with the keys, or set up automatic unsealing.
    source: openbao/openbao internal/command/format.go @df6ce2ce
data:
  - {path: /openbao/file, uid: 100}
