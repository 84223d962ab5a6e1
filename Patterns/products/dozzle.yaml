product: dozzle
images: [amir20/dozzle, ghcr.io/amir20/dozzle]
repository: https://github.com/amir20/dozzle
data:
  - {path: /data, note: 'only with users or notifications'}
rules:
  - match: 'Accepting connections on'
    role: ready
    any-program: true
  - match: 'Could not connect to any Docker Engine'
    class: file-missing
    object: /var/run/docker.sock
    meaning: The socket of Docker is not mounted, may not be read, or no remote host answers.
    fix: >-
      Point DOZZLE_REMOTE_HOST to a Docker socket proxy that allows only reading. Decide whether to mount
      /var/run/docker.sock instead: that gives the container control of the host, even with :ro.
    source: amir20/dozzle main.go @ca4cab8c
    examples:
      match:
        - |
          dozzle-1  | Could not connect to any Docker Engine
          dozzle-1 exited with code 1
  - match: 'No users.yaml or users.yml file found.'
    class: file-missing
    object: /data/users.yml
    meaning: Simple login is on but has no list of users.
    fix: Mount a folder with users.yml at /data.
    source: amir20/dozzle main.go @ca4cab8c
  - match: 'Could not read users file: {file}'
    class: setting-invalid
    object: '{file}'
    meaning: The list of users cannot be read or parsed.
    fix: Correct the YAML of {file}, and let the container read it.
    source: amir20/dozzle main.go @ca4cab8c
  - match: 'sha256 passwords are no longer supported. Please use bcrypt.'
    class: setting-invalid
    object: users.yml
    meaning: The passwords use an old hash format.
    fix: Regenerate users.yml with Dozzle's generate command.
    source: amir20/dozzle internal/auth/users.go @ca4cab8c
    examples:
      match:
        - |
          dozzle-1  | sha256 passwords are no longer supported. Please use bcrypt.
          dozzle-1 exited with code 1
  - match: 'Invalid auth provider'
    class: setting-invalid
    meaning: The value is not known.
    fix: Correct the setting; Dozzle knows none, simple and forward-proxy.
    source: amir20/dozzle main.go @ca4cab8c
  - match: 'Could not parse remote host'
    class: setting-invalid
    object: DOZZLE_REMOTE_HOST
    meaning: The address of another Docker host has the wrong form.
    fix: 'Protect the remote Docker port with TLS client certificates first: without them, anyone who can reach it controls that host. Use the format tcp://HOST:PORT, and separate multiple hosts with commas.'
    source: amir20/dozzle internal/support/cli/clients.go @ca4cab8c
    examples:
      match:
        - |
          dozzle-1  | Could not parse remote host
          dozzle-1 exited with code 1
  - match: 'Failed to load custom dozzle certificate and key. Stopping...'
    class: tls
    object: DOZZLE_CERT, DOZZLE_KEY
    meaning: The custom certificate cannot be loaded.
    fix: Mount certificate and key at the paths that the line names.
    source: amir20/dozzle internal/support/cli/certs.go @ca4cab8c
