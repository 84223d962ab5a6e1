title: 'Elasticsearch has no discovery settings'
explanation: >-
  When other containers can reach it, Elasticsearch runs in production mode. It then requires either
  a list of the other nodes or discovery.type=single-node.
class: cluster-membership
applies-to: elasticsearch
evidence:
  - {finding: elasticsearch/discovery-settings, decisive: true, expected: true}
  - {finding: compose/elasticsearch-discovery-unset, counts: 2}
  - elasticsearch/bootstrap-checks
  - elasticsearch/master-not-found
  - {finding: container/restart-loop, counts: 0}
requires:
  - elasticsearch/discovery-settings
risk-when:
  - finding: compose/elasticsearch-discovery-unset
    explanation: >-
      {compose/elasticsearch-discovery-unset} has neither discovery.type=single-node nor discovery.seed_hosts, and may
      refuse to start
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
remedy:
  title: 'Configure a single node, or list the other nodes'
  apply-fixes-of: [compose/elasticsearch-discovery-unset]
  steps:
    - do: 'Run it as a single-node cluster'
      set: {environment.discovery.type: single-node}
      why: 'Several nodes need discovery.seed_hosts instead and, at the first start only, cluster.initial_master_nodes.'
    - do: 'Recreate the container'
      operation: recreate
      check: '{logs}'
      expect: 'started'
source: 'see the sources of its signatures and checks'
