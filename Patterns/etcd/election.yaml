title: 'An etcd member keeps starting elections'
severity: neutral
match:
  - 'is starting a new election at term'
rate: {count: 3, within: 60s}
source: 'etcd-io/etcd server, and recordings of 3.4'
examples:
  match:
    - '{"level": "info", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "25e18fdb50e8f3e4 is starting a new election at term 4"}'
  no-match:
    - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'
