title: The collection to restore already exists
explanation:
  - text: >-
      Weaviate never restores over a collection, not even an empty one. A client with auto-schema
      recreates a deleted collection with its next write.
  - when:
      - weaviate/request/restore-collection-exists
    text: The collection is {weaviate/request/restore-collection-exists:collection}.
class: refused-by-policy
applies-to: weaviate
evidence:
  - {finding: weaviate/request/restore-collection-exists, decisive: true}
requires:
  - weaviate/request/restore-collection-exists
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/backup/*
remedy:
  title: Exclude the collection from the restore, or back it up and delete it first
  danger: Deleting the collection loses all objects written since the backup.
  steps:
    - do: To keep the current collection, restore with its name under exclude
    - do: >-
        To replace it: stop the clients, make a backup under a new id, delete the collection, and
        repeat the restore
source: see the sources of its signatures and checks
