title: 'A volume or disk is full'
explanation: >-
  No space is left for writes, so databases refuse them or exit. Their data on disk is intact as
  long as nobody deletes files by hand.
class: disk-full
general: true
evidence:
  - {finding: app/no-space, decisive: true}
  - {finding: redis/save-no-space, decisive: true}
  - {finding: postgres/no-space, decisive: true}
  - {finding: mariadb/no-space, decisive: true}
  - {finding: nginx/no-space, decisive: true}
  - {finding: weaviate/disk/no-space, decisive: true}
  - {finding: container/start-no-space, decisive: true}
  - compose/volume-size-small
  - redis/writes-refused
  - redis/background-save-failed
  - rabbitmq/disk-alarm
  - elasticsearch/flood-stage
  - elasticsearch/high-watermark
  - {finding: check/disk-full, decisive: true}
requires:
  - check/disk-full
  - app/no-space
  - redis/save-no-space
  - postgres/no-space
  - mariadb/no-space
  - nginx/no-space
  - weaviate/disk/no-space
  - container/start-no-space
risk-when:
  - finding: check/disk-nearly-full
    explanation: 'The file system at {check/disk-nearly-full:mount} in {check/disk-nearly-full} is nearly full'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - redis/snapshot-failed
  - rabbitmq/disk-alarm
  - weaviate/disk-read-only
  - weaviate/segment-corrupt
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
  - weaviate/replicas-diverged
explains: [a-stopped-service, redis/writes-refused, redis/background-save-failed, weaviate/*]
confused-with:
  - cause: docker/shm-too-small
    title: '/dev/shm'
    because: 'PostgreSQL logs the same message for shared memory, which is a different file system'
    when: [postgres/shm-too-small]
next-check:
  command: '{exec} df -h'
  why: 'the line with 100 % is the full one: a volume, the overlay (image store) or a tmpfs'
remedy:
  title: 'Free disk space or enlarge the volume'
  danger:
    - text: >-
        Do not delete database files or volumes by hand. `docker volume prune` destroys data. So
        does `docker compose down -v`.
    - when: [compose/volume-size-small]
      text: >-
        Stop all clients before the backup: later writes are lost when the volume is recreated.
    - when: [weaviate/disk/no-space]
      text: >-
        Objects written while the disk was full can be missing from that node's vector index, even
        when the counts match. Never replace a replica unless the other nodes hold all its objects.
        If DISK_USE_READONLY_PERCENTAGE is 0, set it back to 90 after the repair.
    - when: [weaviate/disk/set-readonly]
      text: >-
        Before Weaviate 1.36, shards stay read-only after you have freed space. Then set them to READY
        with `logtriage cluster writable --yes`.
  apply-fixes-of: [compose/volume-size-small]
  steps:
    - do: >-
        Record which nodes have a full disk. Once they have free space, restart them and replace the
        partly written data
      when: [weaviate/disk/no-space]
      why: >-
        the node that logs the error is often not the full one, so run this before you free
        space. It stops and says where room is needed; then stop the clients and run it again.
        Nothing is deleted
      command: '{cluster:repair-disk} --yes'
      otherwise:
        - do: >-
            Find the full disk, which can be that of another node, and make room. Then restart that
            node, unless its data is on a tmpfs: a restart empties it
          for-each: services
          command: '{run:df} -h'
    - do: Bring all replicas up to date
      when: [weaviate/disk/no-space]
      why: before 1.38, a replica does not get the objects that it missed by itself
      command: '{cluster:fill} --yes'
      otherwise: []
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      when: [weaviate/disk/no-space]
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: 'Verify that the nodes form one cluster with matching, readable replicas'
      when: [weaviate/disk/no-space]
      command: '{cluster:verify}'
      otherwise: []
    - do: 'Pause the service, since a program that tries to write again changes its files. Do not stop it'
      unless: [weaviate/disk/no-space]
      for-each: compose/volume-size-small
      command: 'docker pause {container}'
      otherwise: []
    - do: 'Back up the fixed-size volume before you enlarge it. Writes that did not fit are not in the backup'
      unless: [weaviate/disk/no-space]
      for-each: compose/volume-size-small
      operation: copy-out
      with: ['{sized-mount}']
      expect: 'no output. If cmp reports a difference, pause everything that writes to the volume, and repeat this step'
      otherwise: []
    - do: 'Raise the size of the volume, under driver_opts in the compose file'
      when: [compose/volume-size-small]
      unless: [weaviate/disk/no-space]
    - do: 'Free space on the full disk, or enlarge it. If the service has a tmpfs, check its size limit first. This command shows what Docker stores on disk, and deletes nothing'
      command: 'docker system df'
      unless: [weaviate/disk/no-space, compose/volume-size-small]
    - do: 'Recreate the volume with its new size. This empties it, so answer y only if the backup above succeeded. Other containers with the volume must be removed first'
      unless: [weaviate/disk/no-space]
      for-each: compose/volume-size-small
      command: |-
        if [ -s {service}-data.tar ] && docker cp {container}:{sized-mount}/. - | cmp - {service}-data.tar; then {up}; else echo "the backup is missing or differs; nothing was changed"; false; fi
      otherwise: []
    - do: 'Restore the saved data'
      unless: [weaviate/disk/no-space]
      for-each: compose/volume-size-small
      why: 'The first container keeps the volume mounted. An in-memory volume loses its data when no container uses it.'
      command: |-
        room=$({run:df} -Pk {sized-mount} </dev/null | awk 'NR == 2 { print $4 }')
        if [ -s {service}-data.tar ] && tar -tf {service}-data.tar >/dev/null && [ "${room:-0}" -gt $(($(wc -c < {service}-data.tar) / 1024)) ]; then
          {compose} run --rm -d --no-deps --entrypoint sleep {service} 300 && {stop} &&
            {root:sh} -c 'cd {sized-mount} && mkdir before-restore && for f in * .[!.]*; do [ "$f" = before-restore ] || [ ! -e "$f" ] || mv "$f" before-restore/ || exit; done && tar -xpf -' < {service}-data.tar &&
            {start}
        else echo "there is no backup, or no room for it: nothing was restored. Keep the tar file"; false; fi
      check: '{exec} df -h {sized-mount}'
      expect: 'less than 100%. If no data is missing, you can delete the folder before-restore'
      otherwise: []
    - do: 'If the service does not recover by itself, start it'
      operation: start
      unless: [weaviate/disk/no-space, compose/volume-size-small]
source: 'see the sources of its signatures and checks'
