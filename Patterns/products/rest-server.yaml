product: rest-server
images: [restic/rest-server]
data:
  - {path: /data}
rules:
  - match: 'start server on'
    role: ready
  - match: 'cannot load {file} (use --no-auth to disable)'
    class: file-missing
    object: '/data/.htpasswd'
    meaning: The file with users and passwords cannot be read.
    fix: Put it at {file} with create_user.
    source: restic/rest-server mux.go @2f31e10c
  - match: 'touch: /data/.htpasswd: Permission denied'
    class: path-not-permitted
    object: '/data'
    meaning: The mounted folder cannot be written by the user that the container runs as.
    fix: 'Give the folder to the user in user:, or remove that line.'
    source: restic/rest-server docker/entrypoint.sh @2f31e10c
  - class: limit-reached
    match:
      - 'repository has reached maximum size ({size} bytes)'
      - 'would exceed maximum size of repository'
    object: '--max-size'
    meaning: The store has used up the size given with --max-size.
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
    meaning: It serves, but nobody can log in before create_user was run.
