title: 'Elasticsearch has no discovery settings'
explanation: >-
  On a non-loopback address, Elasticsearch runs in production mode. It then requires discovery
  settings or discovery.type=single-node.
prior: normal
class: cluster-membership
applies-to: elasticsearch
evidence:
  - finding: elasticsearch/discovery-settings
    strength: always
    decisive: true
  - finding: compose/elasticsearch-discovery-unset
    strength: sometimes
    leak: specific
  - finding: elasticsearch/bootstrap-checks
    strength: usually
    leak: uncommon
  - finding: elasticsearch/master-not-found
    strength: sometimes
  - finding: container/restart-loop
    strength: sometimes
    leak: common
requires:
  - elasticsearch/discovery-settings
risk-when:
  - finding: compose/elasticsearch-discovery-unset
    explanation: 'neither single-node nor seed hosts are set'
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
