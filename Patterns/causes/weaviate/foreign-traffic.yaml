title: A non-member connects to a cluster port
explanation: >-
  A scraper, probe or client sends HTTP or TLS to a RAFT, gossip or data port. Weaviate rejects it
  and keeps working. This is log noise, or at most a risk.
class: protocol-mismatch
applies-to: weaviate
evidence: []
risk-when:
  - finding: weaviate/gossip/http-on-gossip-port
    explanation: something sends HTTP to the gossip port; if it is a scraper or probe, correct its port.
source: weaviate/weaviate usecases/cluster/log_workaround.go @v1.32.5
