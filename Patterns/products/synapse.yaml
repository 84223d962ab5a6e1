product: synapse
images: [matrixdotorg/synapse, ghcr.io/element-hq/synapse]
repository: https://github.com/element-hq/synapse
data:
  - {path: /data, uid: 991, note: UID and GID change it}
rules:
  - match: 'Synapse now listening on TCP port'
    role: ready
  - match: "Config file '{file}' does not exist"
    class: file-missing
    object: '{file}'
    meaning: The configuration is not mounted, or was never generated.
    fix: Mount the folder with the existing homeserver.yaml at /data. Only for a new server, run the image once with the command generate, SYNAPSE_REPORT_STATS and your SYNAPSE_SERVER_NAME, which cannot be changed later.
    source: element-hq/synapse docker/start.py @a58ad44e
  - match: "Environment variable '{variable}' is mandatory in `generate` mode"
    class: setting-missing
    object: '{variable}'
    meaning: A variable needed to generate the initial configuration is missing.
    fix: Set {variable}.
    source: element-hq/synapse docker/start.py @a58ad44e
  - match: 'Database has incorrect collation of'
    class: setting-invalid
    object: LC_COLLATE
    meaning: The PostgreSQL database uses a collation that Synapse does not accept.
    fix: Create a new database with ENCODING 'UTF8' LC_COLLATE='C' LC_CTYPE='C' template=template0; if the old one has data, dump it and load it there.
    source: element-hq/synapse synapse/storage/engines/postgres.py @a58ad44e
  - match: 'Database has incorrect encoding:'
    class: setting-invalid
    object: UTF8
    meaning: The PostgreSQL database does not use UTF8.
    fix: Create a new database with ENCODING 'UTF8' LC_COLLATE='C' LC_CTYPE='C' template=template0; if the old one has data, dump it and load it there.
    source: element-hq/synapse synapse/storage/engines/postgres.py @a58ad44e
  - match: "Permission denied: '/data/{file}'"
    class: path-not-permitted
    object: /data/{file}
    meaning: The data folder belongs to another user.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 991:991 /data`'
    source: seen in public reports; element-hq/synapse docker/start.py @a58ad44e
    examples:
      match:
        - |
          synapse-1  | PermissionError: [Errno 13] Permission denied: '/data/media_store'
          synapse-1 exited with code 1
