product: forgejo
images: [codeberg.org/forgejo/forgejo, data.forgejo.org/forgejo/forgejo]
ready:
  - 'Listen: http'
  - 'Starting new Web server'
refuses:
  - says: 'is for a newer Forgejo, you can not use the newer database for this old Forgejo release'
    class: data-version
    object: forgejo
    means: The image is older than the data.
    fix: Use at least the version that wrote the data.
    source: seen in public reports
  - says: 'ORM engine initialization attempt #{}/{} failed. Error: {cause}'
    class: connection-refused
    object: FORGEJO__database__HOST
    means: The database does not answer or refuses the login.
    fix: Use the service name and port, and equal credentials.
    source: seen in public reports
  - says: 'Forgejo is not supposed to be run as root. Sorry.'
    class: path-not-permitted
    object: RUN_USER
    means: The program was started as root.
    fix: 'Set USER_UID and USER_GID, not user: root.'
    source: seen in public reports
data:
  - {path: /data, note: USER_UID}
  - {path: /var/lib/gitea, note: rootless tags}
