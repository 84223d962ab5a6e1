title: The nodes run different versions
explanation:
  - text: >-
      Outside a rolling upgrade, all nodes need the same version. Otherwise they skip or refuse
      commands of the RAFT log, and reads through some nodes time out.
  - when: [weaviate/api/versions-differ]
    text: "Versions: {weaviate/api/versions-differ:versions}."
class: data-version
applies-to: weaviate
evidence:
  - {finding: weaviate/api/versions-differ, expected: true}
  - {finding: compose/weaviate/mixed-versions, expected: true}
  - {finding: weaviate/logs/versions-differ, expected: true}
  - {finding: weaviate/raft/unknown-command, counts: 2}
  - {finding: weaviate/raft/unknown-command-reported, counts: 2}
  - weaviate/api/count-failed
requires:
  - [weaviate/api/versions-differ, compose/weaviate/mixed-versions, weaviate/logs/versions-differ]
  - [weaviate/raft/unknown-command, weaviate/raft/unknown-command-reported, weaviate/api/count-failed, compose/weaviate/mixed-versions]
explains: [weaviate/raft/*, weaviate/runtime/*, weaviate/api/*, weaviate/replication/*]
next-check:
  command: |-
    for p in {weaviate.endpoints}; do {weaviate.curl} -s http://$p/v1/meta | head -c 300; echo; done
  why: each node names its version
remedy:
  title: Run the newest of these versions on all nodes
  danger:
    - text: >-
        Upgrade the older nodes. Do not downgrade the newer ones: an older version loses data
        that a newer one wrote.
  apply-fixes-of:
    - compose/weaviate/mixed-versions
  steps:
    - do: Check that there is one leader
      why: joining separate clusters would lose collections
      command: '{cluster:verify} --no-split'
    - do: Save the data of {service}, which the newer version will change
      for-each: compose/weaviate/mixed-versions
      command: '{cluster:save} --yes {service}'
      otherwise: []
    - do: Set the same image on all nodes
      set: {}
    - do: Restart the nodes one at a time
      command: '{cluster:restart} --yes'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
source: recordings mixed-versions; weaviate/weaviate cluster/store_apply.go @v1.27.27
