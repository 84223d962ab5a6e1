product: verdaccio
images: [verdaccio/verdaccio]
ready:
  - 'http address - http'
refuses:
  - says:
      - "EACCES: permission denied, open '/verdaccio/{path}'"
      - "EACCES: permission denied, mkdir '/verdaccio/{path}'"
    class: path-not-permitted
    object: '/verdaccio/storage'
    means: The mounted folder does not belong to the user of the image, 10001.
    fix: 'If the path is below /verdaccio/storage, give that folder to its user: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 10001:0 /verdaccio/storage`'
    source: verdaccio/verdaccio#1749
  - says: 'cannot open config file {file}: ENOENT'
    class: file-missing
    object: '{file}'
    means: An empty folder is mounted over the configuration.
    fix: Put a config.yaml into the mounted folder, or take that mount away.
    source: verdaccio/verdaccio#248
harmless:
  - says: '"crypt" algorithm is deprecated consider switch to "bcrypt".'
    why: It works.
  - says: "Verdaccio doesn't need superuser privileges."
    why: It works as root too.
data:
  - {path: /verdaccio/storage, uid: 10001}
  - {path: /verdaccio/conf}
