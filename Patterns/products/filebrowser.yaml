product: filebrowser
images: [filebrowser/filebrowser, hurlenko/filebrowser]
repository: https://github.com/filebrowser/filebrowser
data:
  - {path: /srv, read: true}
  - {path: /database, uid: 1000}
  - {path: /config, uid: 1000}
rules:
  - match: 'open /database/filebrowser.db: permission denied'
    class: path-not-permitted
    object: /database/filebrowser.db
    meaning: The folder of the database belongs to another user.
    fix: "Make the container's user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:1000 /database`"
    source: filebrowser/filebrowser Dockerfile @833d9088; the text is that of Go
    examples:
      match:
        - |
          filebrowser-1  | open /database/filebrowser.db: permission denied
          filebrowser-1 exited with code 1
