product: weaviate
rules:
  - id: weaviate/backup/access-failed
    title: The backup bucket cannot be written
    severity: error
    match: 'failed to access-check s3 backup module'
    proves: The bucket, the endpoint or the credentials do not work.
    proves-not: Which of these.
    check: >-
      Check the bucket's name, the endpoint and the credentials in the backup module's variables, and that the store
      has room.
    source: weaviate/weaviate modules/backup-s3/client.go
    examples:
      match:
        - '{"error":"Access Denied.","level":"error","msg":"failed to access-check s3 backup module","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/backend-missing
    title: The module for a backup backend is not enabled
    severity: error
    match:
      - 'no backup backend "{backend}"'
      - 'no backup provider "{backend}"'
      - 'no backup backend {backend:word} '
      - 'no backup provider {backend:word} '
    proves: The backup module is not in ENABLE_MODULES of this node.
    proves-not: Whether other nodes have it.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/backup/backupper.go
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"no backup backend \"s3\": backup: s3 not found, did you enable the right module?","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"no backup provider \"s3\", did you enable the right module?","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
        - 'ERROR POST /v1/backups/filesystem: status code: 422, error: {"error":[{"message":"no backup backend \"filesystem\": backup: filesystem not found, did you enable the right module?"}]}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/coordinator-failed
    title: A backup or restore failed
    severity: error
    match:
      - '^coordinator: put_meta: {reason:rest}'
      - '^coordinator: {reason:rest}'
      - '^put_meta: {reason:rest}'
    in: message
    where:
      action:
        - '^create$'
        - '^restore$'
        - '^{action:word}_backup$'
      backup_id: '{backup:word}'
      level: error
    proves: The backup or restore was not finished.
    proves-not: That stored data is affected.
    check: >-
      Ask for the status of the backup or restore, which has the reason. Do not rely on this backup until it reports
      SUCCESS.
    source: weaviate/weaviate usecases/backup/coordinator.go
    examples:
      match:
        - '{"action":"create","backup_id":"b1","level":"error","msg":"coordinator: put_meta: Access Denied.","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"create","backup_id":"b1","level":"info","msg":"coordinator: backup completed successfully","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/filesystem-in-cluster
    title: A backup to the local file system was refused in a cluster
    severity: error
    match: 'local filesystem backend is not viable for backing up a node cluster'
    in: text
    proves: A cluster needs shared storage for its backups.
    proves-not: A fault of the server.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/backup/scheduler.go
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"local filesystem backend is not viable for backing up a node cluster, try s3 or gcs","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/flush-failed
    title: A backup could not flush a memtable and the node exited
    severity: error
    match: 'bucket backup memtable flush failed'
    proves: The process exited during a backup.
    proves-not: That stored data is lost.
    check: >-
      Check that the data volume has free space and can be written: `docker compose -f {compose-file} exec {service}
      df -h`.
    source: weaviate/weaviate adapters/repos/db/lsmkv/bucket_backup.go @v1.27.0
    examples:
      match:
        - '{"action":"lsm_wal_stat","level":"fatal","msg":"bucket backup memtable flush failed","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/in-progress
    title: A backup or restore was refused because one is running
    severity: info
    match:
      - 'backup {id:word} already in progress'
      - 'restoration {id:word} already in progress'
    services: [weaviate]
    proves: Only one backup or restore can run.
    proves-not: A fault.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/backup/coordinator.go
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"backup b1 already in progress","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/participant-lost
    title: A node did not complete its part of a backup
    severity: error
    match:
      - 'timed out waiting for coordinator to commit'
      - 'cannot resolve hostname for "{node}"'
    proves: A node was unavailable, or the backup names nodes that are not here.
    proves-not: That stored data is affected.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/backup/shard.go
    examples:
      match:
        - '{"action":"create_backup","backup_id":"b1","level":"error","msg":"timed out waiting for coordinator to commit","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"cannot resolve hostname for \"node3\"","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/path-invalid
    title: The backup path cannot be used
    severity: error
    match:
      - 'empty backup path provided'
      - 'relative backup path provided'
      - 'failed creating backups directory {path}'
    proves: BACKUP_FILESYSTEM_PATH is missing, relative or not writable, and the process exits.
    proves-not: Which of these, beyond the text.
    source: weaviate/weaviate modules/backup-filesystem/backup.go
    examples:
      match:
        - '{"action":"create_backups_dir","level":"error","msg":"empty backup path provided","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"create_backups_dir","level":"error","msg":"relative backup path provided","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"create_backups_dir","level":"error","msg":"failed creating backups directory /var/lib/weaviate/docs/kq3Zp0aB1cDe/lsm/objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/node-unknown
    title: The backup to restore names a node that is not in this cluster
    severity: error
    match:
      - 'restore{}cannot resolve hostname for \"{node:host}\"'
      - 'restore{}cannot resolve hostname for "{node:host}"'
      - 'cannot resolve hostname for \"{node:host}\"{}restore'
    in: text
    captures: [node]
    proves: A restore needs each node of the backup under its name.
    proves-not: That the backup is damaged.
    also:
      - weaviate/backup/participant-lost
    source: a live server, 1.32.5
    examples:
      match:
        - '{"action":"try_restore","backend":"s3","backup_id":"b1","level":"error","msg":"cannot resolve hostname for \"node3\"","time":"2026-01-02T03:04:05Z"}'
        - 'Backup restore failed: cannot resolve hostname for "node3"'
      no-match:
        - '{"action":"try_backup","backend":"s3","backup_id":"b1","level":"error","msg":"cannot resolve hostname for \"node3\"","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/restore-failed
    title: A restore failed
    severity: error
    match:
      - 'failed to restore backup'
      - 'restore class directory from backup'
      - 'unexpected status before schema apply'
      - 'schema apply interrupted by context cancellation'
    services: [weaviate]
    proves: The restore was not finished.
    proves-not: That stored data is affected.
    source: weaviate/weaviate adapters/handlers/rest/handlers_backup.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"failed to restore backup","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"restore class directory from backup","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"unexpected status before schema apply","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"schema apply interrupted by context cancellation","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/setting-missing
    title: A backup module lacks its bucket or container
    severity: error
    match: 'backup init: ''{variable}'' must be set'
    proves: The module is enabled and this variable is not set, so the process exits.
    proves-not: What its value should be.
    also:
      - weaviate/module/init-failed
    fix: Set {variable}, or take the backup module out of ENABLE_MODULES.
    source: weaviate/weaviate modules/backup-s3/module.go
    examples:
      match:
        - '{"action":"startup","level":"fatal","msg":"modules didn''t initialize: init module 1 (\"backup-s3\"): backup init: ''BACKUP_S3_BUCKET'' must be set","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/status-unwritten
    title: The state of a backup could not be written
    severity: warning
    match:
      - 'failed to persist finalizing status'
      - 'failed to write canceled status to restore_config.json'
      - 'failed to write cancelling status'
      - 'failed to release backup'
      - 'could not read node backup descriptor'
      - 'failed to remove backup staging dir'
    proves: The backup store did not save the status, so the status shown may be out of date.
    proves-not: That stored data is affected.
    check: >-
      Check the bucket's name, the endpoint and the credentials in the backup module's variables, and that the store
      has room.
    source: weaviate/weaviate usecases/backup/coordinator.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"failed to persist finalizing status","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to write canceled status to restore_config.json","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to write cancelling status","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to release backup","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"could not read node backup descriptor","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to remove backup staging dir","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/transfer-failed
    title: A part of a backup could not be transferred
    severity: error
    match:
      - 'failed to write chunk to backend: {reason:rest}'
      - 'failed to read chunk from backend: {reason:rest}'
    versions: '>=1.32.18'
    proves: The backup store refused or failed.
    proves-not: That stored data is affected.
    check: >-
      Check the bucket's name, the endpoint and the credentials in the backup module's variables, and that the store
      has room.
    source: weaviate/weaviate usecases/backup/backend.go @v1.35.0
    examples:
      match:
        - '{"level":"error","msg":"failed to write chunk to backend: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"error","msg":"failed to read chunk from backend: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/version-too-new
    title: A backup was created by a newer version
    severity: error
    match:
      - 'unable to restore backup as it was produced by a higher version'
      - 'can no longer be restored'
    services: [weaviate]
    proves: This version cannot restore this backup.
    proves-not: That the backup is damaged.
    also:
      - weaviate/api/request-failed
    fix: Use the version that created this backup, or a newer one.
    source: weaviate/weaviate usecases/backup/scheduler.go
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"unable to restore backup as it was produced by a higher version: 3.0 \u003e 2.1","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/completed
    title: A backup was completed
    severity: info
    match: 'backup completed successfully'
    where:
      action: '^create_backup$'
    proves: This node makes backups.
    proves-not: That the backup has inactive tenants.
    source: a live server, 1.32.5
    examples:
      match:
        - '{"action":"create_backup","backup_id":"nightly","level":"info","msg":"backup completed successfully","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restore","backup_id":"nightly","level":"info","msg":"backup restored successfully","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/backup/collection-restored
    title: A collection was restored from a backup
    severity: info
    match: 'successfully restored'
    where:
      action: '^restore$'
      class: '^{collection:word}$'
    proves: The node has the files that the backup held of this collection.
    proves-not: That the backup held all its tenants.
    source: a live server, 1.32.5
    examples:
      match:
        - '{"action":"restore","backup_id":"nightly","class":"Note","level":"info","msg":"successfully restored","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restore","backup_id":"nightly","level":"info","msg":"backup restored successfully","time":"2026-01-02T03:04:05Z"}'
