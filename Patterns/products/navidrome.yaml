product: navidrome
images: [deluan/navidrome, ghcr.io/navidrome/navidrome]
repository: https://github.com/navidrome/navidrome
data:
  - {path: /data, note: 'the user: of the service'}
  - {path: /music, read: true}
rules:
  - match: 'Navidrome server is ready!'
    role: ready
  - match: 'Error opening database{cause}'
    class: path-not-permitted
    object: /data/navidrome.db
    meaning: The database file cannot be opened.
    fix: Change the owner of /data to the user set in user:, and check that it is not mounted read-only.
    source: navidrome/navidrome db/db.go @295886cb
    examples:
      match:
        - |
          navidrome-1  | Error opening database: permission denied
          navidrome-1 exited with code 1
