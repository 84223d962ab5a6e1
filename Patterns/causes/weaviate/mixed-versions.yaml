title: The nodes run different versions
explanation:
  - text: >-
      Outside a rolling upgrade, all nodes need the same version. Otherwise they skip or refuse
      commands of the RAFT log, and reads through some nodes time out.
  - when: [weaviate/api/versions-differ]
    text: "Versions: {weaviate/api/versions-differ:versions}."
prior: normal
class: data-version
applies-to: weaviate
evidence:
  - finding: weaviate/api/versions-differ
    strength: always
    leak: uncommon
  - finding: compose/weaviate/mixed-versions
    strength: always
    leak: uncommon
  - finding: weaviate/logs/versions-differ
    strength: always
    leak: uncommon
  - finding: weaviate/raft/unknown-command
    strength: usually
    leak: specific
  - finding: weaviate/raft/unknown-command-reported
    strength: usually
    leak: specific
  - finding: weaviate/api/count-failed
    strength: sometimes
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
      command: |-
        for p in {weaviate.ports}; do {weaviate.curl} -s localhost:$p/v1/cluster/statistics | grep -o '"leaderId":"[^"]*"' | sort -u; done
      expect: the same name for each node
    - do: Save the data of {service}, which the newer version will change
      for-each: compose/weaviate/mixed-versions
      command: |-
        [ ! -s {service}-data.tar ] || mv {service}-data.tar {service}-data.tar.$(date +%s)
        {stop}
        {run:tar} -C {data-path} -cf - . > {service}-data.tar; ls -l {service}-data.tar
        {start}
      expect: a file of more than 0 bytes
      otherwise: []
    - do: Set the same image on all nodes
      set: {}
    - do: Restart the nodes one at a time
      command: |-
        {define:ready}
        {define:back}
        for n in {weaviate.pairs}; do {compose} up -d --no-deps ${n%:*} && back ${n#*:} || break; done
      expect: one line for each node. The command stops if a node does not come back
    - do: Check the versions
      command: |-
        for p in {weaviate.ports}; do {weaviate.curl} -s localhost:$p/v1/meta | grep -o '"version":"[^"]*"'; done
      expect: the same version for each node
    - do: Wait a minute after the start. If nodes are still trying to join, this command gives them new addresses
      why: >-
        nodes that start together can get each other's old IP address; they then exit after ten
        minutes
      command: |-
        if {compose} logs --since 5s {weaviate.together} | grep -q 'attempting to join'; then
          {compose} stop {weaviate.together}
          for s in {weaviate.together}; do {compose} run --rm -d --no-deps --entrypoint sleep $s 120; done
          {compose} start {weaviate.together}
        fi
      check: |-
        {compose} logs --since 5s {weaviate.together} | grep -c 'attempting to join'
      expect: '0, after one minute. If a node is still not ready then, restart the leader'
      otherwise: []
source: recordings mixed-versions; weaviate/weaviate cluster/store_apply.go @v1.27.27
