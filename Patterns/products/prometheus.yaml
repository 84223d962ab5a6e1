product: prometheus
images: [prom/prometheus, quay.io/prometheus/prometheus, bitnami/prometheus]
ready:
  - 'Server is ready to receive web requests.'
refuses:
  - says: 'Error opening query log file'
    class: path-not-permitted
    object: queries.active
    means: The data folder cannot be written; a panic on the active query log follows.
    fix: 'Give the folder to its user: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 65534:65534 /prometheus`'
    source: prometheus/prometheus promql/query_logger.go @d15adb9a
  - says: 'create mmap-ed active query log: open {path}/queries.active: permission denied'
    class: path-not-permitted
    object: queries.active
    means: 'The same in one line, at the end of a panic; older versions print: Unable to create mmap-ed active query log.'
    fix: 'Give the folder to its user: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 65534:65534 /prometheus`'
    source: prometheus/prometheus promql/query_logger.go @d15adb9a
  - says: 'Error loading config (--config.file={file})'
    class: file-missing
    object: /etc/prometheus/prometheus.yml
    means: The configuration is missing, is a folder, or has an error; the err field tells which.
    fix: Mount the file; if it was missing on the host at the first up, remove the folder made in its place.
    source: prometheus/prometheus cmd/prometheus/main.go @d15adb9a
  - says: 'parsing YAML file {file}: yaml: {cause}'
    class: setting-invalid
    means: The YAML is broken or has an unknown field.
    fix: Correct it; promtool check config tests it.
    source: prometheus/prometheus config/config.go @d15adb9a
  - says: 'lock DB directory: resource temporarily unavailable'
    class: data-locked
    means: Another Prometheus uses the folder.
    fix: Let only one container use the volume, and keep it on a local disk; NFS is not supported.
    source: prometheus/prometheus tsdb/tsdbutil/dir_locker.go @d15adb9a
  - says: 'Encountered WAL read error, attempting repair'
    class: data-damaged
    means: The log was cut by a hard stop; it is repaired by dropping the damaged end.
    fix: 'Nothing, if "Successfully repaired WAL" follows. Otherwise copy the data folder first: the wal folder holds the newest samples.'
    source: prometheus/prometheus tsdb/db.go @d15adb9a
  - says: 'Unable to start web listener'
    class: port-taken
    object: '9090'
    means: Port 9090 is already in use.
    fix: 'Remove network_mode: host, or set --web.listen-address.'
    source: prometheus/prometheus cmd/prometheus/main.go @d15adb9a
harmless:
  - says: 'Found healthy block'
    why: Ordinary.
  - says: 'Error on ingesting out-of-order samples'
    why: A target gives old time stamps; others are not touched.
data:
  - {path: /prometheus, uid: 65534}
