title: Some objects are lost
explanation:
  - when: [weaviate/shards-emptied]
    text: A node started with an empty volume, and some of its shards had no replica.
  - when: [weaviate/repair-with-loss]
    text: The check at the end of a repair found data missing, which may have been lost before it.
  - when: [weaviate/api/objects-lost]
    text: >-
      Every node lists ids for {weaviate/api/objects-lost:collection}, but none returns an object.
  - when: [weaviate/downgrade-reverted]
    text: >-
      An older version ran on this data and discarded the write-ahead logs that it could not read.
      Going back to the newer version does not restore them.
class: data-damaged
applies-to: weaviate
evidence:
  - {finding: weaviate/api/objects-lost, decisive: true}
  - {finding: weaviate/shards-emptied, decisive: true}
  - {finding: weaviate/repair-with-loss, decisive: true}
  - {finding: weaviate/downgrade-reverted, counts: 2}
requires:
  - [weaviate/api/objects-lost, weaviate/shards-emptied, weaviate/repair-with-loss]
  - [weaviate/api/objects-lost, weaviate/api/whole]
risk-when:
  - finding: weaviate/shards-emptied
    explanation: >-
      A node started with an empty volume, and some of its shards had no replica. Look for their
      objects on its old volume, or in a backup.
remedy:
  title: Restore the objects from old data or a backup, or import them again
  danger:
    - text: >-
        Keep every backup and every earlier copy of the volumes: no replica has these objects.
        Do not let a new backup replace an old one.
  steps:
    - do: Look for them in before-repair first; this opens it, and prints the command that copies them back
      when: [weaviate/old-data-kept]
      command: '{cluster:serve-old} --yes {weaviate.with-old-data.services}'
      otherwise: []
    - do: Compare the objects with their source; if none is missing, pass --ignore weaviate/objects-lost
      unless: [weaviate/api/objects-lost]
    - do: Stop the clients that write
    - do: Save the data of each node as it is now
      command: '{cluster:save} --yes'
    - do: >-
        Import the missing objects again, or restore their collections from a backup that is older
        than the loss. After a restore, only the saved data has what was written since that backup
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
    - do: Afterwards, or to accept the loss, pass --ignore weaviate/objects-lost
      unless: [weaviate/api/objects-lost]
source: a downgrade from 1.39.0 to 1.27.27 and back on three live nodes
