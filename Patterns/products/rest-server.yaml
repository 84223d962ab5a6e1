product: rest-server
images: [restic/rest-server]
repository: https://github.com/restic/rest-server
data:
  - {path: /data}
rules:
  - match: 'start server on'
    role: ready
  - match: 'cannot load {file} (use --no-auth to disable)'
    class: file-missing
    object: '/data/.htpasswd'
    meaning: The file with users and passwords cannot be read.
    fix: Create it at {file} with create_user.
    source: restic/rest-server mux.go @2f31e10c
    examples:
      match:
        - |
          rest-server-1  | cannot load /data/.htpasswd (use --no-auth to disable)
          rest-server-1 exited with code 1
  - match: 'touch: /data/.htpasswd: Permission denied'
    class: path-not-permitted
    object: '/data'
    meaning: The mounted folder cannot be written by the user that the container runs as.
    fix: 'Change the folder''s owner to the user in the service''s user: setting.'
    source: restic/rest-server docker/entrypoint.sh @2f31e10c
    examples:
      match:
        - |
          rest-server-1  | touch: /data/.htpasswd: Permission denied
          rest-server-1 exited with code 1
  - class: limit-reached
    match:
      - 'repository has reached maximum size ({size} bytes)'
      - 'would exceed maximum size of repository'
    object: '--max-size'
    meaning: The repository has reached the size limit set by --max-size.
    fix: Raise --max-size in OPTIONS.
    raises: --max-size
    source: restic/rest-server quota/quota.go @2f31e10c
  - match: 'rest-server expects no arguments - unknown argument: {argument}'
    class: setting-invalid
    object: OPTIONS
    meaning: The command has an argument that is not an option.
    fix: Put options in OPTIONS, each with -- in front.
    source: restic/rest-server cmd/rest-server/main.go @2f31e10c
  - match: "**WARNING** No user exists, please 'docker exec"
    role: noise
    meaning: The server runs, but nobody can log in until you run create_user.
