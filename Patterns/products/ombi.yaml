product: ombi
images: [lscr.io/linuxserver/ombi, linuxserver/ombi, ghcr.io/hotio/ombi]
ready:
  - 'We are running on'
  - 'Now listening on: http'
refuses:
  - says: "Found 'database.json' but it was empty!"
    class: setting-invalid
    object: database.json
    means: The file that names the databases has nothing in it.
    fix: Write the settings for MySQL into it. Without the file Ombi uses SQLite, and does not see what is in MySQL.
    source: Ombi-app/Ombi src/Ombi/Extensions/DatabaseExtensions.cs @86c179ca
  - says: 'Error attempting to write Base URL, see here:'
    class: path-not-permitted
    object: baseurl
    means: It may not change its own start page.
    fix: 'With the image of linuxserver, remove user: and read_only: from the service; it then makes the start page writable.'
    source: Ombi-app/Ombi src/Ombi/Program.cs @86c179ca
harmless:
  - says: 'Swagger failed to find documentation file at'
    why: Only the help of the API is missing.
data:
  - {path: /config, note: 'uid: PUID'}
