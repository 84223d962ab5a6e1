product: ombi
images: [lscr.io/linuxserver/ombi, linuxserver/ombi, ghcr.io/hotio/ombi]
repository: https://github.com/Ombi-app/Ombi
data:
  - {path: /config, note: 'uid: PUID'}
rules:
  - role: ready
    match:
      - 'We are running on'
  - match: "Found 'database.json' but it was empty!"
    class: setting-invalid
    object: database.json
    meaning: The file that names the databases has nothing in it.
    fix: Write the settings for MySQL into it. Without the file Ombi uses SQLite, and does not see what is in MySQL.
    source: Ombi-app/Ombi src/Ombi/Extensions/DatabaseExtensions.cs @86c179ca
  - match: 'Error attempting to write Base URL, see here:'
    class: path-not-permitted
    object: baseurl
    meaning: Ombi has no permission to modify its index page.
    fix: >-
      Serve Ombi on its own host name without a base URL, or mount a copy of its ClientApp/dist/index.html that the
      container's user can write to.
    source: Ombi-app/Ombi src/Ombi/Program.cs @86c179ca
    examples:
      match:
        - |
          ombi-1  | Error attempting to write Base URL, see here:
          ombi-1 exited with code 1
  - match: 'Swagger failed to find documentation file at'
    role: noise
    meaning: Only the API documentation is missing.
