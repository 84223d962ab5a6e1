title: 'etcd has lost its quorum'
explanation: >-
  Without a majority of its members, the cluster has no leader. Writes and linearizable reads fail
  on every member that is left.
prior: normal
class: cluster-membership
applies-to: etcd
evidence:
  - finding: etcd/no-leader
    strength: usually
    leak: uncommon
  - finding: etcd/election
    strength: usually
    leak: uncommon
  - finding: container/stopped
    strength: sometimes
  - finding: container/not-running
    strength: sometimes
    leak: common
  - finding: etcd/peer-unhealthy
    strength: usually
    leak: common
  - finding: etcd/request-timeout
    strength: sometimes
requires:
  - etcd/no-leader
  - etcd/election
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service, etcd/peer-unhealthy, etcd/request-timeout]
next-check:
  command: '{etcd.exec} etcdctl endpoint status --cluster -w table'
  why: 'shows which members respond, and whether there is a leader'
remedy:
  title: 'Start the missing members with their volumes'
  danger: >-
    Do not use --force-new-cluster while the other members can still come back: it excludes them. Do
    not empty any volume.
  steps:
    - do: 'Start all members; running containers stay as they are'
      operation: create
      for-each: etcd
      check: '{etcd.exec} etcdctl endpoint health'
      expect: 'is healthy'
source: 'see the sources of its signatures and checks'
