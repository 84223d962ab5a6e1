title: An ordinary stop can kill a node
explanation: >-
  When the nodes of a cluster stop together, the last one needs more than the ten seconds that Compose
  grants. It is killed, and its vector indexes can then miss objects.
class: data-damaged
applies-to: weaviate
evidence: []
risk-when:
  - finding: compose/weaviate/stop-grace-short
    explanation: >-
      Without a longer stop_grace_period, a stop can kill a node and leave a gap in its vector index.
      The command prints the diff; logtriage cluster up --yes then recreates the nodes without a kill.
source: live servers, 1.39.0
