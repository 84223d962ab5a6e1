title: 'Disk usage made the Elasticsearch indices read-only'
severity: error
match:
  - 'flood stage disk watermark [{mark}] exceeded'
  - 'disk usage exceeded flood-stage watermark'
source: 'elastic/elasticsearch server'
examples:
  match:
    - '[2026-01-05T10:00:00,000][WARN ][o.e.c.r.a.DiskThresholdMonitor] [es1] flood stage disk watermark [95%] exceeded on [abc][es1], all indices on this node will be marked read-only'
    - 'index [shop] blocked by: [TOO_MANY_REQUESTS/12/disk usage exceeded flood-stage watermark, index has read-only-allow-delete block];'
  no-match:
    - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'
