title: The nodes were restarted to get new addresses
explanation: >-
  `logtriage cluster readdress` stopped all nodes and started them again. A node that is killed in
  that stop, or exits because it starts before the node that it joins, has not crashed.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: weaviate/readdressed, decisive: true, expected: true}
requires: [weaviate/readdressed]
explains: [container/crashes]
over-when: [weaviate/api/whole]
source: the engine's events of `logtriage cluster readdress` on three live nodes
