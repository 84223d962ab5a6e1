title: 'An etcd member currently cannot send to a peer'
severity: neutral
match:
  - 'peer became inactive (message send to peer failed)'
proves-not: 'That the peer failed: a member also logs this when it stops.'
source: 'etcd-io/etcd server/etcdserver/api/rafthttp @v3.4, and recordings of 3.4'
examples:
  match:
    - '{"level":"warn","ts":"2026-01-05T10:00:00.000Z","caller":"rafthttp/peer_status.go:68","msg":"peer became inactive (message send to peer failed)","peer-id":"25e18fdb50e8f3e4","error":"failed to read 25e18fdb50e8f3e4 on stream MsgApp v2 (context canceled)"}'
  no-match:
    - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"rafthttp/peer_status.go:51","msg":"peer became active","peer-id":"4a3b52e0750f301c"}'
