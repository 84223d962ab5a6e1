title: 'An etcd member does not match the member list'
severity: error
match:
  - '--initial-cluster has {} but missing from --initial-advertise-peer-urls'
  - '--initial-cluster must include {}given --initial-advertise-peer-urls'
  - 'error validating peerURLs'
  - 'member count is unequal'
  - 'unmatched member while checking PeerURLs'
source: 'etcd-io/etcd server, and recordings of 3.4'
examples:
  match:
    - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to start etcd", "error": "--initial-cluster has etcd3=http://etcd3:2380 but missing from --initial-advertise-peer-urls=http://10.0.0.1:2380 (resolved urls)"}'
    - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to start etcd", "error": "--initial-cluster must include etcd3=http://10.0.0.1:2380 given --initial-advertise-peer-urls=http://10.0.0.1:2380"}'
    - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to start etcd", "error": "error validating peerURLs {ClusterID:1 Members:[]}: member count is unequal"}'
    - '2026-01-05 10:00:00.000000 C | etcdmain: member count is unequal'
    - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to start etcd", "error": "unmatched member while checking PeerURLs"}'
  no-match:
    - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'
