title: 'etcd refuses writes: its backend quota is reached'
severity: error
match:
  - 'mvcc: database space exceeded'
  - 'alarm NOSPACE raised by peer'
ends: [etcd/alarm-disarmed]
proves-not: 'That a disk is full.'
source: 'etcd-io/etcd server, and recordings of 3.4'
examples:
  match:
    - 'etcdserver.api.v3rpc.rpctypes: etcdserver: mvcc: database space exceeded'
    - '2026-01-05 10:00:00.000000 W | etcdserver: alarm NOSPACE raised by peer 8e9e05c52164694d'
  no-match:
    - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'
