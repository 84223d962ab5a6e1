product: prometheus
images: [prom/prometheus, quay.io/prometheus/prometheus, bitnami/prometheus]
image-names: [prometheus]
repository: https://github.com/prometheus/prometheus
data:
  - {path: /prometheus, uid: 65534, store: true, volume: true, option: [--storage.tsdb.path]}
rules:
  - match: 'Server is ready to receive web requests.'
    role: ready
  - match: 'Error opening query log file'
    class: path-not-permitted
    object: queries.active
    meaning: The data folder cannot be written; a panic on the active query log follows.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 65534:65534 /prometheus`'
    source: prometheus/prometheus promql/query_logger.go @d15adb9a
  - match: 'create mmap-ed active query log: open {path}/queries.active: permission denied'
    class: path-not-permitted
    object: queries.active
    meaning: 'Prometheus cannot create its query log in the data folder.'
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 65534:65534 /prometheus`'
    source: prometheus/prometheus promql/query_logger.go @d15adb9a
  - match: 'parsing YAML file {file}: yaml: {cause}'
    class: setting-invalid
    meaning: The YAML is broken or has an unknown field.
    fix: Correct it; promtool check config tests it.
    source: prometheus/prometheus config/config.go @d15adb9a
  - match: 'Encountered WAL read error, attempting repair'
    class: data-damaged
    meaning: The write-ahead log was truncated by a hard stop; it is repaired by dropping the damaged end.
    fix: >-
      No action is needed if "Successfully repaired WAL" follows. Otherwise stop Prometheus and copy the data folder
      first: the wal folder holds the newest samples.
    source: prometheus/prometheus tsdb/db.go @d15adb9a
    examples:
      match:
        - |
          prometheus-1  | Encountered WAL read error, attempting repair
  - match: 'Unable to start web listener'
    class: port-taken
    object: '9090'
    meaning: Port 9090 is already in use.
    fix: 'Remove network_mode: host, or set --web.listen-address.'
    source: prometheus/prometheus cmd/prometheus/main.go @d15adb9a
  - match: 'Found healthy block'
    role: noise
    meaning: Normal.
  - match: 'Error on ingesting out-of-order samples'
    role: noise
    meaning: A target sends samples with old timestamps; other targets are not affected.
  - match: 'and no fallback_scrape_protocol specified for target'
    class: protocol-mismatch
    object: fallback_scrape_protocol
    meaning: Since version 3, a scrape fails if the target sends no Content-Type of a metrics format.
    fix: >-
      If the target does send metrics, set fallback_scrape_protocol in its job. If it sends HTML or JSON, correct
      metrics_path instead.
    versions: ">=3"
    source: prometheus/prometheus docs/migration.md @0d3a842a; the wording is from its source code
    examples:
      match:
        - 'time=2026-01-05T10:00:00.000Z level=ERROR source=scrape.go:1631 msg="Failed to determine correct type of scrape target." component="scrape manager" err="non-compliant scrape target sending blank Content-Type and no fallback_scrape_protocol specified for target"'
  - match: 'expected Alertmanager api version to be one of [v2] but got v1'
    class: setting-invalid
    object: api_version
    meaning: Prometheus 3 no longer uses version 1 of Alertmanager's API.
    fix: 'Set api_version: v2 under alerting.alertmanagers; that needs Alertmanager 0.16 or later.'
    versions: ">=3"
    source: prometheus/prometheus docs/migration.md @0d3a842a; the wording is from its source code
    examples:
      match:
        - 'time=2026-01-05T10:00:00.000Z level=ERROR source=main.go:1 msg="Error loading config (--config.file=/etc/prometheus/prometheus.yml)" err="parsing YAML file /etc/prometheus/prometheus.yml: expected Alertmanager api version to be one of [v2] but got v1"'

  - id: prometheus/already-running
    title: 'Another Prometheus uses the data folder'
    severity: error
    match:
      - match: 'lock DB directory: resource temporarily unavailable'
        class: data-locked
        meaning: Another Prometheus uses the folder.
        fix: Let only one container use the volume, and keep it on a local disk; NFS is not supported.
        source: prometheus/prometheus tsdb/tsdbutil/dir_locker.go @d15adb9a
    source: 'prometheus/prometheus cmd and tsdb, and recordings of 2.42'
    examples:
      match:
        - 'ts=2026-01-05T10:00:00.000Z caller=main.go:1 level=error err="opening storage failed: lock DB directory: resource temporarily unavailable"'
      no-match:
        - 'ts=2026-01-05T10:00:00.000Z caller=head.go:700 level=info component=tsdb msg="Replaying WAL, this may take a while"'

  - id: prometheus/config-invalid
    title: 'The Prometheus configuration is invalid'
    severity: error
    match:
      - 'Error loading config (--config.file={file:path}) {}'
      - 'parsing YAML file {file:path}: {why}'
      - match: 'Error loading config (--config.file={file:path})'
        class: file-missing
        object: /etc/prometheus/prometheus.yml
        meaning: The configuration is missing, is a folder, or has an error; the err field tells which.
        fix: Mount the file; if it was missing on the host at the first start, remove the folder created in its place.
        source: prometheus/prometheus cmd/prometheus/main.go @d15adb9a
        examples:
          match:
            - |
              prometheus-1  | Error loading config (--config.file=/etc/prometheus/prometheus.yml)
              prometheus-1 exited with code 1
    unless:
      - 'permission denied'
    also: [prometheus/config-missing]
    source: 'prometheus/prometheus cmd and tsdb, and recordings of 2.42'
    examples:
      match:
        - 'ts=2026-01-05T10:00:00.000Z caller=main.go:1 level=error msg="Error loading config (--config.file=/etc/prometheus/prometheus.yml)" file=/etc/prometheus/prometheus.yml err="parsing YAML file /etc/prometheus/prometheus.yml: yaml: line 5: found character that cannot start any token"'
        - 'ts=2026-01-05T10:00:00.000Z caller=main.go:1 level=error msg="x" err="parsing YAML file /etc/prometheus/prometheus.yml: yaml: unmarshal errors:"'
        - 'ts=2026-01-05T10:00:00.000Z caller=main.go:1 level=error msg="Error loading config (--config.file=/etc/prometheus/prometheus.yml)" file=/etc/prometheus/prometheus.yml err="open /etc/prometheus/prometheus.yml: no such file or directory"'
      no-match:
        - 'ts=2026-01-05T10:00:00.000Z caller=head.go:700 level=info component=tsdb msg="Replaying WAL, this may take a while"'

  - id: prometheus/config-missing
    shows: missing-file
    title: 'The Prometheus configuration file is missing or is a folder'
    severity: error
    match:
      - 'open /etc/prometheus/{file:path}: no such file or directory'
      - 'read /etc/prometheus/{file:path}: is a directory'
    source: 'prometheus/prometheus cmd and tsdb, and recordings of 2.42'
    examples:
      match:
        - 'ts=2026-01-05T10:00:00.000Z caller=main.go:1 level=error msg="Error loading config" err="open /etc/prometheus/prometheus.yml: no such file or directory"'
        - 'ts=2026-01-05T10:00:00.000Z caller=main.go:1 level=error msg="Error loading config" err="read /etc/prometheus/prometheus.yml: is a directory"'
      no-match:
        - 'ts=2026-01-05T10:00:00.000Z caller=head.go:700 level=info component=tsdb msg="Replaying WAL, this may take a while"'

  - id: prometheus/data-not-writable
    shows: denied-path
    title: 'Prometheus cannot write to its data folder'
    severity: error
    match:
      - 'open {path:path}queries.active: permission denied'
      - 'open {path:path}queries.active: read-only file system'
      - 'Unable to create mmap-ed active query log'
      - 'lock DB directory: open {path:path}: permission denied'
    source: 'prometheus/prometheus cmd and tsdb, and recordings of 2.42'
    examples:
      match:
        - 'ts=2026-01-05T10:00:00.000Z caller=query_logger.go:91 level=error component=activeQueryTracker msg="Error opening query log file" file=/prometheus/queries.active err="open /prometheus/queries.active: permission denied"'
        - 'ts=2026-01-05T10:00:00.000Z caller=query_logger.go:91 level=error component=activeQueryTracker msg="Error opening query log file" file=/prometheus/queries.active err="open /prometheus/queries.active: read-only file system"'
        - 'panic: Unable to create mmap-ed active query log'
        - 'ts=2026-01-05T10:00:00.000Z caller=main.go:1 level=error err="opening storage failed: lock DB directory: open /prometheus/lock: permission denied"'
      no-match:
        - 'ts=2026-01-05T10:00:00.000Z caller=head.go:700 level=info component=tsdb msg="Replaying WAL, this may take a while"'

  - id: prometheus/listening
    title: 'Prometheus is listening'
    severity: info
    match:
      - 'Listening on" address={listening:word}'
    in: text
    source: 'prometheus/prometheus cmd and tsdb, and recordings of 2.42'
    examples:
      match:
        - 'ts=2026-01-05T10:00:00.000Z caller=tls_config.go:232 level=info component=web msg="Listening on" address=[::]:9090'
      no-match:
        - 'ts=2026-01-05T10:00:00.000Z caller=head.go:700 level=info component=tsdb msg="Replaying WAL, this may take a while"'

  - id: prometheus/ready
    shows: ready
    title: 'Prometheus is ready'
    severity: info
    match:
      - match: 'Server is ready to receive web requests'
        role: ready
        any-program: true
    identifies: true
    ends: ['prometheus/data-not-writable', 'prometheus/config-invalid']
    source: 'prometheus/prometheus cmd and tsdb, and recordings of 2.42'
    examples:
      match:
        - 'ts=2026-01-05T10:00:00.000Z caller=main.go:1 level=info msg="Server is ready to receive web requests."'
      no-match:
        - 'ts=2026-01-05T10:00:00.000Z caller=head.go:700 level=info component=tsdb msg="Replaying WAL, this may take a while"'

  - id: prometheus/wal-corrupt
    title: 'The write-ahead log of Prometheus cannot be repaired'
    severity: error
    match:
      - 'repair corrupted WAL'
    check: >-
      Read the reason at the end of the line, such as a full disk or a denied permission. Stop Prometheus and copy its
      data folder before you touch the folder wal.
    source: 'prometheus/prometheus cmd and tsdb, and recordings of 2.42'
    examples:
      match:
        - 'ts=2026-01-05T10:00:00.000Z caller=main.go:1 level=error err="opening storage failed: repair corrupted WAL: cannot handle error"'
      no-match:
        - 'ts=2026-01-05T10:00:00.000Z caller=head.go:700 level=info component=tsdb msg="Replaying WAL, this may take a while"'
