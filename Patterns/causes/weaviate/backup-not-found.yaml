title: The backup to restore is not found
explanation: >-
  Weaviate looks for a folder that is named after the backup id. It must be directly below
  BACKUP_FILESYSTEM_PATH, or below the path in the bucket.
prior: normal
class: file-missing
applies-to: weaviate
evidence:
  - finding: weaviate/request/backup-id-unknown
    strength: usually
    decisive: true
requires:
  - weaviate/request/backup-id-unknown
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/backup/*
remedy:
  title: Correct the id, or mount the backup
  steps:
    - do: >-
        Compare the id with the folders below the backup path, as Weaviate's container sees them
source: see the sources of its signatures and checks
