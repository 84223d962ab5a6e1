title: The backup to restore is not found
explanation:
  - text: >-
      Weaviate looks for a folder that is named after the backup id. It must be directly below
      BACKUP_FILESYSTEM_PATH, or below the path in the bucket.
  - when: [compose/weaviate/for-error/backup-path]
    text: >-
      BACKUP_FILESYSTEM_PATH is {compose/weaviate/for-error/backup-path:path}, and the backups are
      mounted at {compose/weaviate/for-error/backup-path:mount}.
class: file-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/request/backup-id-unknown, decisive: true}
  - {finding: compose/weaviate/for-error/backup-path, counts: 2}
requires:
  - weaviate/request/backup-id-unknown
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/backup/*
remedy:
  title: Point the backup path at the backup
  danger:
    - when: [compose/weaviate/for-error/backup-path]
      text: >-
        Backups that were written to {compose/weaviate/for-error/backup-path:path} are deleted with
        the container. Copy them out first, with docker cp.
  apply-fixes-of: [compose/weaviate/for-error/backup-path]
  steps:
    - do: Set BACKUP_FILESYSTEM_PATH to {compose/weaviate/for-error/backup-path:mount}
      when: [compose/weaviate/for-error/backup-path]
      set: {}
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/backup-path
      operation: recreate
      otherwise: []
    - do: >-
        Compare the id with the folders below the backup path, as Weaviate's container sees them
      unless: [compose/weaviate/for-error/backup-path]
source: see the sources of its signatures and checks
