title: 'Two servers use the same data folder'
explanation: >-
  A database needs exclusive access to its data folder. A second one on the same volume silently
  waits for a lock, refuses to start, or damages the files.
class: data-locked
evidence:
  - {finding: container/shared-volume, counts: 2, expected: true}
  - {finding: compose/volume-shared, expected: true}
  - {finding: postgres/already-running, decisive: true}
  - {finding: mariadb/already-running, decisive: true}
  - {finding: mongodb/already-running, decisive: true}
  - {finding: elasticsearch/node-locked, decisive: true}
  - {finding: prometheus/already-running, decisive: true}
  - {finding: weaviate/startup/schema-repo-locked, counts: 2}
  - rabbitmq/data-not-writable
  - failure/data-locked
  - weaviate/startup/not-serving
  - weaviate/api/unreachable
requires:
  - container/shared-volume
  - compose/volume-shared
  - postgres/already-running
  - mariadb/already-running
  - mongodb/already-running
  - elasticsearch/node-locked
  - prometheus/already-running
risk-when:
  - finding: compose/volume-shared
    explanation: >-
      {compose/volume-shared} keeps its data on the same volume as another service, which can damage that data
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
explains: [a-stopped-service]
next-check:
  command: 'docker ps --all --filter volume={found.volume}'
  why: 'this command lists all containers that mount the volume'
remedy:
  title: 'Give each service its own volume'
  danger: >-
    Keep the volume with the service whose data you want. Do not copy a data directory while a server
    uses it.
  apply-fixes-of: [compose/volume-shared]
  steps:
    - do: 'Stop {service}, which should not have this volume'
      operation: stop
    - do: 'Give it its own volume'
      set: {}
      otherwise:
        - do: 'Give it the unused volume {found.spare}, which may still contain its earlier data'
          set: {'volumes.{data-path}': '{found.spare}:{data-path}'}
        - do: 'Give it its own volume, in place of {found.volume}'
          set: {'volumes.{data-path}': '{service}-data:{data-path}'}
        - do: 'Find the other container that uses this folder, and give one of the two a volume of its own'
    - do: Check that the data of each Weaviate node matches its name
      why: 'under another name, a node does not serve the collections with replication factor 1'
      command: '{cluster:verify} --names'
      otherwise: []
    - do: 'Recreate the container'
      operation: recreate
      check: '{logs}'
      expect: 'both services log that they are ready'
    - do: 'Verify that the nodes form one cluster with matching, readable replicas'
      command: '{cluster:verify}'
      otherwise: []
source: 'see the sources of its signatures and checks'
