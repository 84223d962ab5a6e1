title: The data was written by a newer version
explanation: >-
  An older version cannot read what a newer one wrote. It may start and report ready while objects
  or the whole schema are missing. The files stay on disk until the older version rewrites them.
prior: rare
class: data-version
applies-to: weaviate
evidence:
  - finding: container/image-downgraded
    strength: usually
    decisive: true
  - finding: weaviate/storage/version-from-future
    strength: sometimes
    decisive: true
  - finding: weaviate/storage/wal-corrupt
    strength: usually
    leak: common
  - finding: weaviate/raft/unknown-command
    strength: sometimes
  - finding: weaviate/api/holds-nothing
    strength: usually
    leak: uncommon
requires:
  - [container/image-downgraded, weaviate/storage/version-from-future, weaviate/storage/wal-corrupt]
  - [container/image-downgraded, weaviate/storage/version-from-future, weaviate/api/holds-nothing]
risk-when:
  - finding: weaviate/downgrade-reverted
    explanation: >-
      {weaviate/downgrade-reverted} ran an older version, which discards write-ahead logs that it
      cannot read. If it had the same volume, objects may be lost although the counts look right.
      List an object of each collection with /v1/objects; if none comes, restore a backup.
leads-to: [weaviate/segment-corrupt, weaviate/replicas-diverged, weaviate/unclean-shutdown]
explains: [weaviate/storage/*, weaviate/raft/*]
next-check:
  command: |-
    docker events --since 24h --until 0s --filter event=create --filter label=com.docker.compose.project={weaviate.project} --format '{{.Actor.Attributes.name}} {{.Actor.Attributes.image}}'
  why: shows which image the container had before
remedy:
  title: Stop now, save the data, and go back to the newer version
  danger:
    - text: >-
        The longer the older version runs, the more data can be lost. Do not write or re-import
        objects until the nodes run the newer version again.
  apply-fixes-of:
    - container/image-downgraded
  steps:
    - do: Stop all nodes
      command: |-
        {compose} stop {weaviate.services}
    - do: Save the data of each node before anything starts again
      command: |-
        for s in {weaviate.services}; do [ ! -s saved-$s.tar ] || mv saved-$s.tar saved-$s.tar.$(date +%s)
          {compose} run --rm --no-deps -T --entrypoint tar $s -C {weaviate.data-path} -cf - . > saved-$s.tar; done; ls -l saved-*.tar
      expect: one non-empty file for each node
    - do: Set the image back to the version that wrote the data
      set: {}
    - do: Start the nodes
      command: |-
        {compose} up -d
      check: |-
        for p in {weaviate.ports}; do curl -s -o /dev/null -w '%{http_code}\n' localhost:$p/v1/.well-known/ready; done
      expect: 200 for each node, within a minute
    - do: Count the objects of each collection
      command: |-
        for c in {weaviate.collections}; do for p in {weaviate.ports}; do printf "$c $p: "
          {weaviate.curl} -s localhost:$p/v1/graphql -H 'content-type: application/json' -d '{"query":"{ Aggregate { '$c'(where:{path:[\"id\"],operator:Like,valueText:\"*\"}) { meta { count } } } }"}'
          echo; done; done
      expect: >-
        the same counts as before. Data that the older version discarded can only be restored from a
        backup
      otherwise: []
    - do: Read one object of each collection
      why: the counts come from the index of ids, which can outlive the objects
      command: |-
        for c in {weaviate.collections}; do for p in {weaviate.ports}; do printf "$c $p: "
          {weaviate.curl} -s "localhost:$p/v1/objects?class=$c&limit=1" | grep -c '"creationTimeUnix"'; done; done
      expect: 1 for each collection that had objects. 0 means that they are lost; restore a backup
      otherwise: []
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
source: recordings downgraded
