title: The backup backend is not in ENABLE_MODULES
explanation: >-
  Each backend is a module: backup-filesystem, backup-s3, backup-gcs or backup-azure. No backup was
  made.
class: module-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/backup/backend-missing, decisive: true}
  - {finding: compose/weaviate/for-error/backup-module-off, counts: 2}
requires:
  - weaviate/backup/backend-missing
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Enable the backup module
  danger: >-
    Backups below the data path are lost with the data volume. Copy them elsewhere, or give them
    their own volume.
  apply-fixes-of:
    - compose/weaviate/for-error/backup-module-off
  steps:
    - do: Enable the backup module
      set: {}
      otherwise:
        - do: >-
            Add the backend's module to ENABLE_MODULES of Weaviate, and set its path, bucket or
            container
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/backup-module-off
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
