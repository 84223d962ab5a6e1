product: trilium
images: [triliumnext/trilium, triliumnext/notes, zadam/trilium, ghcr.io/triliumnext/trilium]
repository: https://github.com/TriliumNext/Notes
data:
  - {path: /home/node/trilium-data, note: 'uid: USER_UID'}
rules:
  - match: 'which means that it was created by a newer and incompatible version of Trilium.'
    class: data-version
    object: document.db
    meaning: The database was written by a newer version.
    fix: Use the newest image.
    source: TriliumNext/Notes translations/en/server.json @841fddb2
  - match: 'Direct migration from your current version is not supported. Please upgrade to the latest v0.60.4 first'
    class: data-version
    object: document.db
    meaning: The database is too old to upgrade in a single step.
    fix: Stop the container and copy the data folder. Start the image 0.60.4 once on the copy, then this one.
    source: TriliumNext/Notes translations/en/server.json @841fddb2
    examples:
      match:
        - |
          trilium-1  | Direct migration from your current version is not supported. Please upgrade to the latest v0.60.4 first
          trilium-1 exited with code 1
  - match: 'Error during migration to version {version}: {cause}'
    class: data-damaged
    object: document.db
    meaning: The upgrade of the database failed.
    fix: >-
      Fix the reason in the line, and start again. Only if the migration keeps failing, stop the container and copy its
      whole data folder. Then move document.db away with its -wal and -shm files, restore the one in the backup folder,
      and use the earlier image; changes since the backup are lost.
    replaces-data: true
    source: TriliumNext/Notes translations/en/server.json @841fddb2
    examples:
      match:
        - |
          trilium-1  | Error during migration to version 228: SqliteError: malformed database schema
          trilium-1 exited with code 1
      no-match:
        - 'Error during migration to version 7: Permission denied'
  - match: 'Port {port} is already in use. Most likely, another Trilium process is already running.'
    class: port-taken
    object: '{port}'
    meaning: Something else listens on this port in the same network namespace.
    fix: Set TRILIUM_PORT to a free port.
    source: TriliumNext/Notes src/www.ts @841fddb2
  - match: "Unable to start the server on host '{host}'."
    class: listens-elsewhere
    object: TRILIUM_HOST
    meaning: This address does not belong to the container.
    usual-fix: true
    fix: Set TRILIUM_HOST=0.0.0.0.
    source: TriliumNext/Notes src/www.ts @841fddb2
  - match: 'No USER_UID specified, leaving 1000'
    role: noise
    meaning: The default.
  - match: 'No USER_GID specified, leaving 1000'
    role: noise
    meaning: The default.
