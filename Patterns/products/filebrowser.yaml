product: filebrowser
images: [filebrowser/filebrowser, hurlenko/filebrowser]
refuses:
  - says: 'open /database/filebrowser.db: permission denied'
    class: path-not-permitted
    object: /database/filebrowser.db
    means: The folder of the database belongs to another user.
    fix: 'Give it to the user of the container: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:1000 /database`'
    source: filebrowser/filebrowser Dockerfile @833d9088; the text is that of Go
data:
  - {path: /srv}
  - {path: /database, uid: 1000}
  - {path: /config, uid: 1000}
