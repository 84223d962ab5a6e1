title: The data was written by a newer version
explanation: >-
  An older version cannot read what a newer one wrote. It may start and report ready while objects
  or the whole schema are missing. The files stay on disk until the older version rewrites them.
class: data-version
applies-to: weaviate
evidence:
  - {finding: container/image-downgraded, decisive: true}
  - {finding: weaviate/storage/version-from-future, decisive: true}
  - {finding: weaviate/older-version-runs, decisive: true}
  - {finding: weaviate/storage/wal-corrupt, counts: 0}
  - weaviate/raft/unknown-command
  - weaviate/api/holds-nothing
requires:
  - [container/image-downgraded, weaviate/older-version-runs, weaviate/storage/version-from-future, weaviate/storage/wal-corrupt]
  - [container/image-downgraded, weaviate/older-version-runs, weaviate/storage/version-from-future, weaviate/api/holds-nothing]
risk-when:
  - finding: weaviate/downgrade-reverted
    explanation: >-
      Objects may be lost although the counts look right, because {weaviate/downgrade-reverted} ran
      an older version; `logtriage cluster verify` reads one of each collection. An older version
      discards the write-ahead logs that it cannot read. If objects are missing, restore a backup.
leads-to: [weaviate/segment-corrupt, weaviate/replicas-diverged, weaviate/unclean-shutdown]
explains: [weaviate/storage/*, weaviate/raft/*]
next-check:
  command: |-
    docker events --since 24h --until 0s --filter event=create --filter label=com.docker.compose.project={weaviate.project} --format '{{.Actor.Attributes.name}} {{.Actor.Attributes.image}}'
  why: this command shows which image the container had before
remedy:
  title: Stop now, save the data, and go back to the newer version
  danger:
    - text: >-
        The longer the older version runs, the more data can be lost. Do not write or re-import
        objects until the nodes run the newer version again. If the older one has to stay, pass
        --ignore weaviate/downgraded.
  apply-fixes-of:
    - container/image-downgraded
    - weaviate/older-version-runs
  steps:
    - do: Stop all nodes
      command: |-
        {compose} stop {weaviate.services}
    - do: Save the data of each node before anything starts again
      command: '{cluster:save} --yes'
    - do: Set the image back to the version that wrote the data
      set: {}
      otherwise:
        - do: Set the image of the nodes back to the version that wrote the data
    - do: Start the nodes
      command: '{cluster:up}'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
source: recordings downgraded
