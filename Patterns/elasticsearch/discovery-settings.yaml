title: 'Elasticsearch has no discovery settings'
severity: error
match:
  - 'the default discovery settings are unsuitable for production use'
also: [elasticsearch/bootstrap-checks]
source: 'elastic/elasticsearch server'
examples:
  match:
    - '[2026-01-05T10:00:00,000][ERROR][o.e.b.Bootstrap] [es1] bootstrap check failure [1] of [1]: the default discovery settings are unsuitable for production use; at least one of [discovery.seed_hosts, discovery.seed_providers, cluster.initial_master_nodes] must be configured'
  no-match:
    - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'
