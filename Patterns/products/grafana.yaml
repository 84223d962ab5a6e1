product: grafana
images: [grafana/grafana, grafana/grafana-oss, grafana/grafana-enterprise, bitnami/grafana]
image-names: [grafana, grafana-oss]
repository: https://github.com/grafana/grafana
data:
  - {path: /var/lib/grafana, uid: 472, store: true, variable: GF_PATHS_DATA, note: group 0}
rules:
  - match: 'HTTP Server Listen'
    role: ready
  - match: "GF_PATHS_DATA='{path}' is not writable."
    class: path-not-permitted
    object: /var/lib/grafana
    meaning: The user of the image, 472, may not write the mounted folder.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 472:0 /var/lib/grafana`'
    source: grafana/grafana-docker run.sh @984f4e02; grafana/grafana Dockerfile and packaging/docker/run.sh
  - match: "mkdir: can't create directory '{path}': Permission denied"
    class: path-not-permitted
    object: /var/lib/grafana/plugins
    meaning: The user of the container may not create a folder, usually the one for plugins.
    fix: 'Let the user of the container create {path}. If it is in the data folder, run this: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 472:0 /var/lib/grafana`'
    source: grafana/grafana#51931
  - match: 'attempt to write a readonly database'
    class: path-not-permitted
    object: /var/lib/grafana/grafana.db
    meaning: The database file does not belong to the user of Grafana.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 472:0 /var/lib/grafana`'
    source: seen in public reports; grafana/grafana Dockerfile and packaging/docker/run.sh
  - match: "GF_PATHS_CONFIG='{file}' is not readable."
    class: path-not-permitted
    object: '{file}'
    meaning: A mounted grafana.ini may not be read.
    fix: Let the user of the container (472 by default) read {file}; it may hold passwords, so do not make it world-readable.
    source: grafana/grafana-docker run.sh @984f4e02
  - match: 'Datasource provisioning error: data source not found'
    class: setting-invalid
    object: uid
    meaning: The uid of a data source in the file differs from the uid stored in the database for that name.
    fix: Give the data source in the provisioning file the uid that it already has in Grafana.
    source: seen in public reports
  - match: 'migration failed (id = {migration})'
    class: data-version
    object: '{migration}'
    meaning: The database could not be migrated to this version; the rest of the line says why.
    fix: >-
      Back up the database before you change anything; for SQLite, stop the container and copy its whole data folder.
      Then correct what the line names.
    source: seen in public reports
    examples:
      match:
        - |
          grafana-1  | migration failed (id = create alert table)
          grafana-1 exited with code 1
  - match: 'Datasource provisioning error: datasource.yaml config is invalid. Only one datasource per organization can be marked as default'
    class: setting-invalid
    object: provisioning
    meaning: 'Two provisioned data sources have isDefault: true.'
    fix: Keep it on only one data source. Other provisioning errors start with the same text and name the file.
    source: grafana/grafana
    examples:
      match:
        - |
          grafana-1  | Datasource provisioning error: datasource.yaml config is invalid. Only one datasource per organization can be marked as default
          grafana-1 exited with code 1
  - match: 'listen tcp {address}: bind: address already in use'
    class: port-taken
    object: '3000'
    meaning: The port is in use in this network namespace.
    fix: 'Remove network_mode: host, or set GF_SERVER_HTTP_PORT.'
    source: tailscale/go src/syscall/zerrors_linux_amd64.go @32975027
  - match: 'database is locked'
    class: data-locked
    any-program: true
    object: /var/lib/grafana/grafana.db
    meaning: Two writers use the SQLite file at once, or it is on a network disk.
    fix: Run one Grafana on it and keep it on a local disk; for more, use PostgreSQL or MySQL.
    source: grafana/grafana
  - match: 'database disk image is malformed'
    class: data-damaged
    any-program: true
    object: /var/lib/grafana/grafana.db
    meaning: The SQLite file is damaged, usually after a full disk or a hard stop.
    procedure: sqlite-rescue
    replaces-data: true
    source: grafana/grafana
    examples:
      match:
        - |
          grafana-1  | database disk image is malformed
          grafana-1 exited with code 1
      no-match:
        - 'database disk image is malformed: No space left on device'
  - role: noise
    match:
      - "can't read datasource provisioning files from directory{}no such file or directory"
      - "no such file or directory{}can't read datasource provisioning files from directory"
    meaning: The folder does not exist, so nothing of this kind is provisioned. In JSON logs the error comes first.
  - role: noise
    match:
      - "can't read dashboard provisioning files from directory{}no such file or directory"
      - "no such file or directory{}can't read dashboard provisioning files from directory"
    meaning: The folder does not exist, so nothing of this kind is provisioned. In JSON logs the error comes first.
  - match: 'Database locked, sleeping then retrying'
    role: noise
    meaning: It waits for another writer and continues.
  - role: noise
    match:
      - 'Failed to read plugin provisioning files from directory{}no such file or directory'
      - 'no such file or directory{}Failed to read plugin provisioning files from directory'
    meaning: The folder does not exist, so nothing of this kind is provisioned. In JSON logs the error comes first.
  - role: noise
    match:
      - "can't read alert{} provisioning files from directory{}no such file or directory"
      - "no such file or directory{}can't read alert{} provisioning files from directory"
    meaning: The folder does not exist, so nothing of this kind is provisioned. In JSON logs the error comes first.
  - role: noise
    match:
      - 'Failed to look up user based on cookie{}user token not found'
      - 'user token not found{}Failed to look up user based on cookie'
    meaning: An old login session has expired.
  - match:
      - 'Option ''[alerting].enabled'' cannot be true'
      - 'invalid setting [alerting].enabled'
    class: setting-invalid
    object: GF_ALERTING_ENABLED
    meaning: This version no longer has legacy alerting, and does not start while it is turned on.
    fix: >-
      If you still have legacy alerts, back up the database and migrate them with Grafana 10.4 first. Then remove
      [alerting].enabled or GF_ALERTING_ENABLED, and use [unified_alerting].enabled.
    versions: ">=11"
    source: grafana/grafana, the check of [alerting].enabled in its source code
    examples:
      match:
        - 'Error: ✗ invalid setting [alerting].enabled'
        - 'logger=settings level=error msg="Option ''[alerting].enabled'' cannot be true. Legacy Alerting is removed."'
  - match: 'Using the default [rendering]renderer_token is not allowed for production settings'
    class: setting-missing
    object: GF_RENDERING_RENDERER_TOKEN
    unless: 'and Grafana will refuse to start'
    meaning: Grafana 13 does not start with an image renderer unless the two share a token of your own.
    fix: Set GF_RENDERING_RENDERER_TOKEN to a long random value, and give the image renderer the same token.
    versions: ">=13"
    source: grafana/grafana docs/sources/upgrade-guide/upgrade-v13.0/index.md @02d0e5b1; the wording is from its source code
    examples:
      match:
        - 'Error: ✗ failed to start rendering service: Using the default [rendering]renderer_token is not allowed for production settings, set it to another value.'
      no-match:
        - 'logger=rendering level=warn msg="Using the default [rendering]renderer_token is not allowed for production settings, and Grafana will refuse to start."'
  - match: 'Invalid datasource uid'
    class: setting-invalid
    object: uid
    meaning: Since version 12, Grafana refuses a data source whose uid is too long or has special characters.
    fix: >-
      Add the data source with a uid of at most 40 letters, digits and dashes, and point its dashboards and alert rules
      to that uid.
    versions: ">=12"
    source: grafana/grafana docs/sources/upgrade-guide/upgrade-v12.0/index.md @0d6f9f9a
    examples:
      match:
        - 'logger=datasources level=error msg="Invalid datasource uid"'
  - match: 'Rendering failed: Error: net::ERR_CERT_AUTHORITY_INVALID'
    class: tls
    meaning: The image renderer's browser does not trust the authority that signed Grafana's certificate.
    fix: Add the certificate of your authority to the NSS trust store of the user who runs the renderer, with certutil.
    source: grafana/grafana docs/sources/setup-grafana/image-rendering/troubleshooting/index.md @02751d1a
    examples:
      match:
        - 't=2026-01-05T10:00:00+0000 lvl=error msg="Rendering failed." logger=context error="Rendering failed: Error: net::ERR_CERT_AUTHORITY_INVALID at https://grafana.example.com/d-solo/a1"'
