title: 'Elasticsearch cannot lock its data folder'
severity: error
match:
  - 'failed to obtain node locks'
source: 'elastic/elasticsearch server'
examples:
  match:
    - 'java.lang.IllegalStateException: failed to obtain node locks, tried [/usr/share/elasticsearch/data]; maybe these locations are not writable or multiple nodes were started on the same data path?'
  no-match:
    - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'
