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
