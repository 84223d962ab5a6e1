title: An ordinary stop can kill a node
explanation: >-
  When the nodes of a cluster stop together, the last one needs more than the ten seconds that
  Docker allows. It is killed, and its vector indexes can then miss objects.
class: data-damaged
applies-to: weaviate
evidence: []
risk-when:
  - finding: compose/weaviate/stop-grace-short
    explanation: >-
      Docker kills a node that is slow to stop (after 10 s by default), which can damage its index.
      Set stop_grace_period to 1m in your compose file; the command below prints the diff. Deploy it
      with `{weaviate.up}`, which unlike docker compose up keeps the nodes' IP addresses.
source: live servers, 1.39.0
