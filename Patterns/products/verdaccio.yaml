product: verdaccio
images: [verdaccio/verdaccio]
repository: https://github.com/verdaccio/verdaccio
data:
  - {path: /verdaccio/storage, uid: 10001}
  - {path: /verdaccio/conf, read: true}
rules:
  - match: 'http address - http'
    role: ready
  - class: path-not-permitted
    match:
      - "EACCES: permission denied, open '/verdaccio/{path}'"
      - "EACCES: permission denied, mkdir '/verdaccio/{path}'"
    object: '/verdaccio/storage'
    meaning: The mounted folder does not belong to the image's user (uid 10001).
    fix: 'If the path is below /verdaccio/storage, make the container''s user the owner of that folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 10001:0 /verdaccio/storage`'
    source: verdaccio/verdaccio#1749
    examples:
      match:
        - |
          verdaccio-1  | EACCES: permission denied, open '/verdaccio/storage/htpasswd'
  - match: 'cannot open config file {file}: ENOENT'
    class: file-missing
    object: '{file}'
    meaning: An empty folder is mounted over the configuration.
    fix: Put a config.yaml into the mounted folder, or remove that mount.
    source: verdaccio/verdaccio#248
  - match: '"crypt" algorithm is deprecated consider switch to "bcrypt".'
    role: noise
    meaning: It works.
  - match: "Verdaccio doesn't need superuser privileges."
    role: noise
    meaning: It works as root too.
