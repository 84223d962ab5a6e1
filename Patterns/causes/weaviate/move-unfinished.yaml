title: The move of the data onto the volumes is not finished
explanation: >-
  {weaviate/move-open:progress} Stopped services and missing objects are to be expected until it ends.
class: setting-missing
applies-to: weaviate
open-repair: true
evidence:
  - {finding: weaviate/move-open, decisive: true, expected: true}
  - {finding: compose/weaviate/data-path-not-on-volume, counts: 0}
requires: [weaviate/move-open]
explains: [weaviate/*, container/*, a-stopped-service]
remedy:
  title: Resume the repair, unless it is still running; finished steps are skipped
  danger: >-
    Do not start nodes or clients by hand, and keep the archives that end in -data.tar: they may be
    the only copy.
  apply-fixes-of:
    - compose/weaviate/data-path-not-on-volume
  steps:
    - do: Stop the nodes, and save the data from their containers
      command: '{cluster:save} --from-container --yes'
    - do: Put the data path on the volume
      when: [compose/weaviate/data-path-not-on-volume]
      set: {}
    - do: Put the saved data on the volumes
      when: [compose/weaviate/data-path-not-on-volume]
      for-each: weaviate.nodes
      command: '{cluster:load} --into {found.mounts} --yes {service}'
    - do: Put the saved data on the volumes
      unless: [compose/weaviate/data-path-not-on-volume]
      for-each: weaviate.nodes
      command: '{cluster:load} --into {data-path} --yes {service}'
    - do: Start the nodes with the new settings
      command: '{cluster:guarded-up}'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Verify that the cluster has all the saved data, and start the clients again
      command: '{cluster:verify}'
source: the journal of `logtriage cluster save --from-container`
