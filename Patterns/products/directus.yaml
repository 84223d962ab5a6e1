product: directus
images: [directus/directus]
repository: https://github.com/directus/directus
data:
  - {path: /directus/uploads, written: true}
  - {path: /directus/database}
  - {path: /directus/extensions, read: true}
rules:
  - match: "Database doesn't have Directus tables installed."
    class: database-not-prepared
    object: directus bootstrap
    meaning: The tables have not been created.
    fix: Check that it points to the right database. For a new one, run directus bootstrap before start.
    source: seen in public reports; directus/directus api/src/cli/commands/bootstrap/index.ts
  - match: "Can't connect to the database."
    class: connection-refused
    object: DB_HOST
    meaning: The database does not answer or refuses the login; the error follows.
    fix: Use the database's service name and matching credentials, and wait for the database.
    source: directus/directus api/src/database/index.ts @0359577b6fed
    examples:
      match:
        - |
          directus-1  | Can't connect to the database.
          directus-1 exited with code 1
  - match: 'Database migrations cannot be found'
    class: file-missing
    object: migrations
    meaning: The folder of the migrations or their table cannot be read.
    fix: Do not mount over the program's folder; run the bootstrap command.
    source: directus/directus api/src/database/index.ts @0359577b6fed
  - match: '"{variable}" Environment Variable is missing'
    class: setting-missing
    object: '{variable}'
    meaning: A required setting is missing.
    fix: Set {variable} under environment:.
    source: directus/directus api/src/utils/validate-env.ts
  - match: "PostGIS isn't installed. Geometry type support will be limited."
    role: noise
    meaning: Only geometry fields have limited functionality.
  - match: "Spatialite isn't installed. Geometry type support will be limited."
    role: noise
    meaning: Only geometry fields have limited functionality.
