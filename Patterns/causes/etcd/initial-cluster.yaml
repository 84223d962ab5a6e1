title: 'An etcd member does not match the member list'
explanation: >-
  ETCD_INITIAL_CLUSTER must contain this member's ETCD_NAME and peer URL. At the first start, it
  must be the same on all members. Otherwise the member exits at startup.
class: cluster-membership
applies-to: etcd
evidence:
  - {finding: etcd/name-not-in-cluster, decisive: true}
  - {finding: etcd/initial-cluster-mismatch, decisive: true}
  - {finding: compose/etcd-initial-cluster, counts: 2}
  - {finding: compose/etcd-initial-cluster-differs, counts: 2}
  - {finding: container/restart-loop, counts: 0}
requires:
  - etcd/name-not-in-cluster
  - etcd/initial-cluster-mismatch
risk-when:
  - finding: compose/etcd-initial-cluster
    explanation: 'The name or peer URL of {compose/etcd-initial-cluster} does not match its initial cluster list'
  - finding: compose/etcd-initial-cluster-differs
    explanation: >-
      The initial cluster list of {compose/etcd-initial-cluster-differs} differs from that of the other members
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - etcd/quorum-lost
explains: [a-stopped-service, etcd/peer-unhealthy, etcd/no-leader, etcd/election]
remedy:
  title: 'Give all members the same list, with every name and peer URL'
  danger: >-
    Members that already formed a cluster keep their data; do not wipe them to correct another
    one.
  apply-fixes-of: [compose/etcd-initial-cluster, compose/etcd-initial-cluster-differs]
  steps:
    - do: 'Correct the list of the member that exits'
      set: {}
      otherwise:
        - do: 'Make the member list contain each ETCD_NAME with its ETCD_INITIAL_ADVERTISE_PEER_URLS'
    - do: 'Recreate that member'
      operation: recreate
      check: '{exec} etcdctl member list'
      expect: 'all members, each started'
source: 'see the sources of its signatures and checks'
