title: 'A volume or folder is not writable'
explanation: >-
  The folder belongs to a different user, or it is mounted read-only. If the source of a bind mount
  does not exist, Docker creates it with root as the owner.
class: path-not-permitted
general: true
evidence:
  - {finding: postgres/data-not-writable, decisive: true}
  - {finding: redis/save-not-permitted, decisive: true}
  - {finding: mariadb/data-not-writable, decisive: true}
  - {finding: etcd/data-not-writable, decisive: true}
  - {finding: prometheus/data-not-writable, decisive: true}
  - {finding: mongodb/data-not-writable, decisive: true}
  - {finding: elasticsearch/data-not-writable, decisive: true}
  - {finding: kafka/data-not-writable, decisive: true}
  - {finding: mosquitto/data-not-writable, decisive: true}
  - {finding: rabbitmq/data-not-writable, decisive: true}
  - {finding: nginx/cannot-write, decisive: true}
  - {finding: app/read-only, decisive: true}
  - {finding: weaviate/disk/read-only-file-system, decisive: true}
  - {finding: weaviate/startup/data-path-not-writable, decisive: true}
  - {finding: weaviate/startup/data-directory-failed, decisive: true}
  - shell/chown-failed
  - shell/cannot-create
  - app/not-permitted
  - weaviate/runtime/permission-denied
  - {finding: container/denied-on-mount, counts: 2}
  - {finding: container/read-only-mount, counts: 0}
  - container/read-only-rootfs
  - {finding: compose/data-volume-read-only, counts: 2}
  - compose/bind-data-owner
  - compose/read-only-root
  - redis/background-save-failed
requires:
  - postgres/data-not-writable
  - redis/save-not-permitted
  - mariadb/data-not-writable
  - etcd/data-not-writable
  - prometheus/data-not-writable
  - mongodb/data-not-writable
  - elasticsearch/data-not-writable
  - kafka/data-not-writable
  - mosquitto/data-not-writable
  - rabbitmq/data-not-writable
  - nginx/cannot-write
  - app/read-only
  - weaviate/disk/read-only-file-system
  - weaviate/startup/data-path-not-writable
  - weaviate/startup/data-directory-failed
  - shell/chown-failed
  - shell/cannot-create
  - app/not-permitted
  - container/denied-on-mount
  - weaviate/runtime/permission-denied
risk-when:
  - finding: compose/data-volume-read-only
    explanation: >-
      The data volume of {compose/data-volume-read-only} is mounted read-only, so the service cannot store anything
refuted-by:
  - finding: redis/saves-into-system-folder
    because: 'an attacker set that folder; Redis should not write there'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - redis/snapshot-failed
  - prometheus/config-invalid
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
explains: [weaviate/startup/restarting, weaviate/startup/auth-keys-failed, a-stopped-service, redis/writes-refused, redis/background-save-failed]
next-check:
  command: '{run:ls} -ldn {found.path}'
  why: 'compare the owner of the folder with the user of the process'
remedy:
  title: 'Give the process write access'
  danger: >-
    Do not run chmod 777 on the folder: every user could then change the data, and some databases
    refuse to start.
  apply-fixes-of: [compose/data-volume-read-only]
  steps:
    - do: 'Mount {mount-read-only} as writable, because the service stores its data there'
      when: [compose/data-volume-read-only]
      set: {'volumes.{mount-target}': '{mount-source}:{mount-target}'}
      otherwise: &other-folders
        - do: >-
            Keep the root file system ({read-only-root}) read-only, and mount a volume at the folder in the error. For
            temporary files, a tmpfs is enough
        - do: >-
            Mount a writable volume at the folder in the error. If a read-only mount is already there, decide whether to
            remove :ro from it: that lets the container change and delete those files
          when: [app/read-only, weaviate/disk/read-only-file-system]
        - do: 'Let the user {writer} write to {closed-mounts}'
          operation: make-writable
        - do: 'If no other service has files in the folder that the error names, make the user of {service} its owner'
    - do: >-
        Make the program write to a volume instead of {mount-read-only}. Otherwise decide whether to remove :ro from that
        mount: that lets the container change and delete its files
      unless: [compose/data-volume-read-only]
      otherwise: *other-folders
    - do: 'Recreate {service}'
      operation: force-recreate
source: 'see the sources of its signatures and checks'
