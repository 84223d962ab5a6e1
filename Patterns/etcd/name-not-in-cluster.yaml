title: "An etcd member's name is not in ETCD_INITIAL_CLUSTER"
severity: error
match:
  - 'couldn''t find local name "{name}" in the initial cluster configuration'
source: 'etcd-io/etcd server, and recordings of 3.4'
examples:
  match:
    - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to start etcd", "error": "couldn''t find local name \"etcd3\" in the initial cluster configuration"}'
    - '2026-01-05 10:00:00.000000 C | etcdmain: couldn''t find local name "etcd3" in the initial cluster configuration'
  no-match:
    - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'
