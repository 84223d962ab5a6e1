title: The data path is not on a volume
explanation: >-
  The data survives a restart, but is lost when the container is recreated, which happens with any
  new image or setting. PERSISTENCE_DATA_PATH (/data by default in the image) is in the container's
  own file system.
class: setting-missing
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/data-path-not-on-volume, expected: true}
  - {finding: container/recreated, counts: 0}
  - {finding: weaviate/replaced-empty, counts: 0}
  - {finding: weaviate/possibly-replaced, counts: 0}
  - {finding: weaviate/api/holds-nothing, expected: true}
  - {finding: weaviate/api/replica-empty, counts: 2}
  - {finding: weaviate/startup/schema-empty, counts: 0, expected: true}
  - {finding: weaviate/request/no-schema, decisive: true}
  - weaviate/request/collection-unknown
leads-to: [weaviate/collection-missing, weaviate/objects-lost]
requires:
  - [compose/weaviate/data-path-not-on-volume]
  - [container/recreated, weaviate/replaced-empty, weaviate/possibly-replaced, weaviate/request/no-schema, weaviate/api/replica-empty]
  - [weaviate/api/holds-nothing, weaviate/api/replica-empty, weaviate/startup/schema-empty, weaviate/request/no-schema]
refuted-by:
  - finding: weaviate/data-elsewhere
    because: a volume of the node has the files of a node
risk-when:
  - finding: compose/weaviate/data-path-not-on-volume
    explanation: >-
      The data path is not on a volume, so a recreated container starts empty. Recreating all of
      them loses all data.
remedy:
  title: Save what is left, and put the data path on the volume
  danger:
    - text: >-
        Do not recreate a container before you have saved its data: that deletes the old
        container and the data in it.
  apply-fixes-of:
    - compose/weaviate/data-path-not-on-volume
  steps:
    - do: >-
        If the project was renamed, or a node was once started by hand, its old container may still
        have the data. Copy its data path with docker cp into an archive in this folder, named after
        the service and ending in -old.tar
      optional: true
      when: [container/recreated, weaviate/replaced-empty, weaviate/request/no-schema]
      unless: [weaviate/api/replicas-alike]
      why: >-
        only you can tell such a container from one of another project. Compose removes the
        containers that it replaces; then only a backup has the data
    - do: Stop the nodes, and save the data from their containers
      for-each: found.mounts
      why: >-
        the project's clients are stopped too; pause all others first. Data on a tmpfs is copied
        while the node still runs. It will be moved to {found.mounts}
      command: '{cluster:save} --from-container --yes'
      otherwise: []
    - do: Put the data path on the volume
      set: {}
      otherwise: []
    - do: Put the saved data on the volumes
      for-each: weaviate.nodes
      command: '{cluster:load} --into {found.mounts} --yes {service}'
      otherwise: []
    - do: Start the nodes with the new settings
      command: '{cluster:guarded-up}'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      unless: [weaviate/earlier-data-gone]
      command: '{cluster:verify}'
      otherwise: []
    - do: Verify that the nodes form one cluster, and list what was already lost
      when: [weaviate/earlier-data-gone]
      command: "{cluster:verify} --lost 'the earlier containers'"
      otherwise: []
source: recordings data-path-not-on-volume
