product: ombi
images: [lscr.io/linuxserver/ombi, linuxserver/ombi, ghcr.io/hotio/ombi]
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
    meaning: It may not change its own start page.
    fix: 'With the image of linuxserver, remove user: and read_only: from the service; it then makes the start page writable.'
    source: Ombi-app/Ombi src/Ombi/Program.cs @86c179ca
  - match: 'Swagger failed to find documentation file at'
    role: noise
    meaning: Only the help of the API is missing.
