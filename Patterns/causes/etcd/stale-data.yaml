title: "An etcd member's data does not match the cluster"
explanation: >-
  The cluster rejects a member that was removed, has the volume of another or earlier cluster, or
  returns with an empty volume. A member's data belongs to one cluster id and one member id.
class: cluster-membership
applies-to: etcd
evidence:
  - {finding: etcd/cluster-id-mismatch, decisive: true}
  - {finding: etcd/already-bootstrapped, decisive: true}
  - {finding: etcd/member-removed, decisive: true}
  - {finding: container/restart-loop, counts: 0}
requires:
  - etcd/cluster-id-mismatch
  - etcd/already-bootstrapped
  - etcd/member-removed
refuted-by:
  - finding: etcd/name-not-in-cluster
    because: 'it exits before it compares any data'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - etcd/quorum-lost
explains: [a-stopped-service]
next-check:
  command: '{etcd.exec} etcdctl member list'
  why: 'this command shows the member list of the healthy members'
remedy:
  title: 'Give the member its old data, or add it as a new member'
  danger: >-
    Do not empty a member's volume while the others have no quorum. Never empty the volumes of two
    members.
  steps:
    - do: 'Stop the member, before anything is changed'
      operation: stop
    - do: "Back up the member's data"
      operation: copy-out
      with: ['{data-path}']
      otherwise: []
    - do: 'Mount the member''s correct volume; it often still exists next to the one from an earlier cluster'
      why: 'Only if it is gone: remove the member (etcdctl member remove), add it again (member add), and start it empty with ETCD_INITIAL_CLUSTER_STATE=existing.'
source: 'see the sources of its signatures and checks'
