product: forgejo
images: [codeberg.org/forgejo/forgejo, data.forgejo.org/forgejo/forgejo]
repository: https://codeberg.org/forgejo/forgejo
data:
  - {path: /data, note: USER_UID}
  - {path: /var/lib/gitea, note: rootless tags}
rules:
  - role: ready
    match:
      - 'Listen: http'
      - 'Starting new Web server'
  - match: 'is for a newer Forgejo, you can not use the newer database for this old Forgejo release'
    class: data-version
    object: forgejo
    meaning: The image is older than the data.
    fix: Use at least the version that wrote the data.
    source: seen in public reports
  - match: 'ORM engine initialization attempt #{}/{} failed. Error: dial tcp {}: connect: connection refused'
    class: connection-refused
    object: FORGEJO__database__HOST
    meaning: Nothing listens at the address of the database.
    fix: Use the database's service name and container port in FORGEJO__database__HOST.
    source: seen in public reports
  - match: 'ORM engine initialization attempt #{}/{} failed. Error: unable to open database file'
    class: path-not-permitted
    object: FORGEJO__database__PATH
    meaning: SQLite cannot open or create its file.
    fix: Check that the folder of FORGEJO__database__PATH exists, and that the container's user may write to it.
    source: seen in public reports
  - match: 'Forgejo is not supposed to be run as root. Sorry.'
    class: path-not-permitted
    object: RUN_USER
    meaning: The program was started as root.
    fix: 'Set USER_UID and USER_GID, not user: root.'
    source: seen in public reports
