product: navidrome
images: [deluan/navidrome, ghcr.io/navidrome/navidrome]
ready:
  - 'Navidrome server is ready!'
refuses:
  - says: 'Error opening database{cause}'
    class: path-not-permitted
    object: /data/navidrome.db
    means: The database file cannot be opened.
    fix: 'Give the data folder to the user: of the service: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:1000 /data`'
    source: navidrome/navidrome db/db.go @295886cb
data:
  - {path: /data, uid: 1000, note: 'the user: of the service'}
  - {path: /music}
