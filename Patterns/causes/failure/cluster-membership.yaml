title: The members cannot form a cluster
explanation: '{failure/cluster-membership:means}'
prior: frequent
class: cluster-membership
last-resort: true
evidence:
  - finding: failure/cluster-membership
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/cluster-membership
    strength: usually
remedy:
  title: 'Get all members into one cluster'
  steps:
    - do: 'Give all members the same cluster name and member list, and start those that are down. Keep their data'
source: the words that programs use for this kind of fault
