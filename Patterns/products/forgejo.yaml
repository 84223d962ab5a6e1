product: forgejo
images: [codeberg.org/forgejo/forgejo, data.forgejo.org/forgejo/forgejo]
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
  - match: 'ORM engine initialization attempt #{}/{} failed. Error: {cause}'
    class: connection-refused
    object: FORGEJO__database__HOST
    meaning: The database does not answer or refuses the login.
    fix: Use the service name and port, and equal credentials.
    source: seen in public reports
  - match: 'Forgejo is not supposed to be run as root. Sorry.'
    class: path-not-permitted
    object: RUN_USER
    meaning: The program was started as root.
    fix: 'Set USER_UID and USER_GID, not user: root.'
    source: seen in public reports
