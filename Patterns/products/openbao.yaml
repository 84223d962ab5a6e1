product: openbao
images: [openbao/openbao, quay.io/openbao/openbao, ghcr.io/openbao/openbao]
repository: https://github.com/openbao/openbao
data:
  - {path: /openbao/file, uid: 100}
rules:
  - match: 'OpenBao server started!'
    role: ready
  - match: 'A storage backend must be specified'
    class: setting-missing
    object: storage
    meaning: 'There is no storage section: the configuration was not read.'
    fix: 'Mount the file into /openbao/config and keep command: server.'
    source: openbao/openbao internal/command/server.go @df6ce2ce
  - match: 'Error initializing storage of type {type}: {cause}'
    class: path-not-permitted
    object: '/openbao/file'
    meaning: The data folder cannot be written, or the storage service does not answer.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R openbao:openbao /openbao/file`'
    source: openbao/openbao internal/command/server.go @df6ce2ce
  - match: 'Error initializing listener of type {type}: {cause}'
    class: port-taken
    object: '8200'
    meaning: The port or the certificate cannot be used.
    fix: Free the port, or correct the paths of certificate and key.
    source: openbao/openbao internal/command/server.go @df6ce2ce
  - match: 'Vault is sealed'
    class: not-ready-yet
    object: bao operator unseal
    meaning: After each start it must be unsealed before it answers.
    fix: Run bao operator unseal with the keys, or set up automatic unsealing.
    source: openbao/openbao internal/command/format.go @df6ce2ce
