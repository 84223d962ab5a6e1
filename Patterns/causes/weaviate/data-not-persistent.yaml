title: The data path is not on a volume
explanation: >-
  The data is lost when the container is recreated, as it is for any new image or setting; it only
  survives a restart. PERSISTENCE_DATA_PATH (/data by default in the image) is in the container's
  own file system.
prior: rare
class: setting-missing
applies-to: weaviate
evidence:
  - finding: compose/weaviate/data-path-not-on-volume
    strength: always
    leak: uncommon
  - finding: container/recreated
    strength: always
    leak: common
  - finding: weaviate/api/holds-nothing
    strength: always
    leak: uncommon
  - finding: weaviate/api/replica-empty
    strength: sometimes
    leak: specific
  - finding: weaviate/startup/schema-empty
    strength: always
    leak: common
  - finding: weaviate/request/no-schema
    strength: sometimes
    decisive: true
  - finding: weaviate/request/collection-unknown
    strength: sometimes
    leak: uncommon
leads-to: [weaviate/collection-missing]
requires:
  - [compose/weaviate/data-path-not-on-volume]
  - [container/recreated, weaviate/startup/schema-empty, weaviate/request/no-schema]
  - [weaviate/api/holds-nothing, weaviate/api/replica-empty, weaviate/startup/schema-empty, weaviate/request/no-schema]
risk-when:
  - finding: compose/weaviate/data-path-not-on-volume
    explanation: >-
      The data path is not on a volume, so a recreated container starts empty. Recreating all of
      them loses all data.
remedy:
  title: Save what is left, and put the data path on the volume
  danger:
    - text: >-
        Do not recreate a container before you have saved its data: Compose deletes the old
        container and the data in it.
  apply-fixes-of:
    - compose/weaviate/data-path-not-on-volume
  steps:
    - do: >-
        If the project was renamed, or a node was once started by hand, its old container may still
        have the data. Copy its data path with docker cp into an archive in this folder, named after
        the service and ending in -old.tar
      when: [weaviate/api/holds-nothing]
      why: >-
        only you can tell such a container from one of another project. Compose removes the
        containers that it replaces; then only a backup has the data
    - do: Stop the nodes, and save the data from their containers
      why: stop the clients first; data on a tmpfs is copied while the node still runs
      for-each: weaviate.nodes
      command: |-
        [ ! -s {service}-data.tar ] || mv {service}-data.tar {service}-data.tar.$(date +%s)
        if {exec} df -P {data-path} </dev/null 2>/dev/null | grep -q '^tmpfs'; then
          {exec} tar -C {data-path} -cf - . </dev/null > {service}-data.tar && {stop}
        else
          {stop}; docker cp {container}:{data-path}/. - > {service}-data.tar
        fi
        ls -l {service}-data.tar; echo "it belongs on {found.mounts}"
      expect: one non-empty file for each node
      otherwise: []
    - do: Put the data path on the volume
      set: {}
      otherwise: []
    - do: Put the saved data on the volumes
      for-each: weaviate.nodes
      command: |-
        {run:ls} {found.mounts}/raft 2>/dev/null || { f={service}-old.tar; [ -s $f ] || f={service}-data.tar; {run:tar} -C {found.mounts} -xf - < $f; }
      expect: >-
        no output. If files are listed, the volume already has a node's data, and nothing was copied
      otherwise: []
    - do: Start the nodes with the new settings
      why: data from an older container replaces the empty copy; this is done only once
      command: |-
        for s in {weaviate.services}; do [ ! -s $s-old.tar ] || [ ! -d $s-data ] || [ -e $s-data-empty ] || { mv $s-data $s-data-empty && mkdir $s-data && tar -C $s-data -xf $s-old.tar; }; done
        {compose} up -d
      check: |-
        for p in {weaviate.ports}; do curl -s -o /dev/null -w '%{http_code}\n' localhost:$p/v1/.well-known/ready; done
      expect: 200 for each node, within a minute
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
source: recordings data-path-not-on-volume
