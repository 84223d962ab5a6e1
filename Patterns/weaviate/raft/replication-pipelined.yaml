title: The RAFT leader replicates to a follower without delay
severity: neutral
match: 'pipelining replication'
where:
  peer: '{peer:rest}'
unless:
  - '"@module"'
  - '.raft: '
ends:
  - weaviate/gossip/marked-failed
  - weaviate/gossip/suspect
  - weaviate/raft/heartbeat-failed
  - weaviate/raft/append-failed
  - weaviate/raft/peer-silent
  - weaviate/raft/peer-not-in-gossip
  - weaviate/raft/fallback-address
  - weaviate/raft/pipeline-failed
  - weaviate/raft/follower-stream-failed
  - weaviate/raft/vote-request-failed
proves: The leader and this member exchange entries.
proves-not: A fault.
source: weaviate/weaviate hashicorp/raft replication.go v1.7.2
examples:
  match:
    - '{"action":"raft","level":"info","msg":"pipelining replication","peer":{"Suffrage":0,"ID":"vdb-c","Address":"192.168.240.2:8300"},"time":"2026-11-23T01:47:55Z"}'
  no-match:
    - '{"action":"raft","level":"info","msg":"aborting pipeline replication","peer":{"Suffrage":0,"ID":"node3","Address":"172.21.0.4:8300"},"time":"2026-01-02T03:04:05Z"}'
