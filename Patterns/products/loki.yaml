product: loki
images: [grafana/loki]
image-names: [loki]
repository: https://github.com/grafana/loki
data:
  - {path: /loki, uid: 10001, store: true}
rules:
  - match: 'Loki started'
    role: ready
  - match: 'failed parsing config: {file}: yaml: unmarshal errors:'
    class: setting-invalid
    meaning: The next lines name fields that this version does not know, or wrong values.
    fix: >-
      Remove or rename them; 3.0 dropped many old ones. If shared_store names another store than object_store, first
      copy the index there, or older logs cannot be found.
    source: grafana/loki cmd/loki/main.go @65e30f84; docs/sources/setup/upgrade/_index.md @00260220
    examples:
      match:
        - |
          failed parsing config: /etc/loki/local-config.yaml: yaml: unmarshal errors:
            line 32: field shared_store not found in type boltdb.IndexCfg
  - match: 'failed parsing config: {file} does not exist, set config.file for custom config path'
    class: file-missing
    object: '{file}'
    meaning: The file given with -config.file is not in the container.
    fix: Mount {file}.
    source: grafana/loki pkg/util/cfg/files.go @65e30f84
  - match: 'CONFIG ERROR: schema v13 is required to store Structured Metadata and use native OTLP ingestion, your schema version is {version}.'
    class: setting-invalid
    object: schema_config
    meaning: The configuration is too old for Loki 3.
    fix: 'Set limits_config.allow_structured_metadata: false. To move to v13 later, keep the old schema_config entries and add one with tsdb and a future date (UTC).'
    versions: ">=3.0"
    source: grafana/loki pkg/loki/validation.go @65e30f84
  - match: 'CONFIG ERROR: invalid compactor config: compactor.delete-request-store should be configured when retention is enabled'
    class: setting-invalid
    object: compactor
    meaning: Deleting old logs (retention) is enabled, but no store is configured for delete requests.
    fix: 'Add compactor.delete_request_store: filesystem.'
    versions: ">=3.0"
    source: grafana/loki pkg/compactor/config.go @65e30f84
  - match: 'mkdir {path}: permission denied'
    class: path-not-permitted
    object: /loki
    meaning: The data folder cannot be written.
    fix: 'Let the user of the container (10001 by default) create {path}. Images from 3.6 on have no chown, so change the owner on the host; for /loki in older ones, run this: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 10001:10001 /loki`'
    source: grafana/loki pkg/storage/chunk/client/testutils/inmemory_storage_client.go @65e30f84
  - match: 'msg="validating config"'
    class: setting-invalid
    meaning: A value conflicts with others; the error follows.
    fix: Correct the value that the line names.
    source: grafana/loki cmd/loki/main.go @65e30f84
  - match: 'Ingestion rate limit exceeded for user {user}'
    class: limit-reached
    object: ingestion_rate_mb
    meaning: A client sends more than allowed, often after a long pause.
    fix: Raise limits_config.ingestion_rate_mb and ingestion_burst_size_mb.
    raises: ingestion_rate_mb
    source: grafana/loki pkg/validation/validate.go @65e30f84
  - match: 'has timestamp too old'
    class: limit-reached
    object: reject_old_samples_max_age
    meaning: Lines older than a week are refused.
    fix: Normal when an agent reads old files; raise reject_old_samples_max_age if they matter.
    source: grafana/loki pkg/validation/validate.go @65e30f84
  - match: 'Ingester not ready: waiting for {} after being ready'
    class: not-ready-yet
    object: ring
    meaning: The /ready endpoint reports this for 15 seconds.
    fix: Wait; give the health check a start_period.
    source: grafana/loki pkg/ingester/ingester.go @65e30f84
  - match: 'too many unhealthy instances in the ring'
    class: cluster-membership
    any-program: true
    object: ring
    meaning: Loki cannot find enough healthy ring members, often because of its own stale entry after a restart.
    fix: 'For a single container set replication_factor: 1 and kvstore: store: inmemory in common: ring:.'
    source: grafana/loki vendor/github.com/grafana/dskit/ring/ring.go @65e30f84
  - match: 'per-user streams limit exceeded'
    class: limit-reached
    object: max_global_streams_per_user
    meaning: There are more sets of labels than allowed.
    fix: Use fewer labels with changing values, or raise max_global_streams_per_user in limits_config.
    source: grafana/loki pkg/ingester/limiter.go @65e30f84
  - match: 'error getting ingester clients'
    role: noise
    meaning: At the start, before the ring has a member.
  - match: 'CONFIG ERROR: `tsdb` index type is required to store Structured Metadata'
    class: setting-invalid
    object: allow_structured_metadata
    meaning: Loki 3 stores structured metadata by default, which the configured index cannot hold.
    fix: >-
      Set limits_config.allow_structured_metadata: false. To move to tsdb later, keep the old schema_config entries and
      add one with a future date (UTC).
    versions: ">=3.0"
    source: grafana/loki docs/sources/operations/troubleshooting/troubleshoot-operations.md
    examples:
      match:
        - 'level=error ts=2026-01-05T10:00:00Z caller=main.go:70 msg="validating config" err="CONFIG ERROR: `tsdb` index type is required to store Structured Metadata and use native OTLP ingestion, your index type is `boltdb-shipper`"'
  - match:
      - 'CONFIG ERROR: `tsdb` index type is configured in at least one schema period, however'
      - 'CONFIG ERROR: `compactor:` `working_directory:` is empty'
      - 'if persist_tokens is true, path_prefix MUST be defined'
    class: setting-missing
    object: path_prefix
    meaning: Loki has no folder for its working files.
    fix: Set common.path_prefix to a folder in its volume, such as /loki.
    source: grafana/loki docs/sources/operations/troubleshooting/troubleshoot-operations.md
    examples:
      match:
        - 'level=error ts=2026-01-05T10:00:00Z caller=main.go:70 msg="validating config" err="CONFIG ERROR: `tsdb` index type is configured in at least one schema period, however, `storage_config`, `tsdb_shipper`, `active_index_directory` is not set"'
        - 'level=error ts=2026-01-05T10:00:00Z caller=main.go:70 msg="validating config" err="CONFIG ERROR: `compactor:` `working_directory:` is empty, please set a valid directory"'
  - match: 'too many storage configs provided in the common config'
    class: setting-invalid
    object: common.storage
    meaning: The section common.storage names more than one backend.
    fix: Keep only the backend that holds your logs in common.storage, and configure any other one in storage_config.
    source: grafana/loki docs/sources/operations/troubleshooting/troubleshoot-operations.md
    examples:
      match:
        - 'failed parsing config: too many storage configs provided in the common config, please only define one storage backend'
  - match: 'CONFIG ERROR: invalid schema version at schema position'
    class: setting-invalid
    object: schema_config
    meaning: An entry of schema_config has a schema that Loki does not know.
    fix: Correct the spelling of that schema, as in v13. Do not change the schema of a period that already holds logs.
    source: grafana/loki docs/sources/operations/troubleshooting/troubleshoot-operations.md
    examples:
      match:
        - 'level=error ts=2026-01-05T10:00:00Z caller=main.go:70 msg="validating config" err="CONFIG ERROR: invalid schema version at schema position 0"'
  - match: 'unrecognized `object_store` type `{store}`'
    class: setting-invalid
    object: '{store}'
    meaning: An entry of schema_config names a store that Loki does not know.
    fix: Set object_store to the backend that holds the logs, such as filesystem or s3, or to a name from named_stores.
    source: grafana/loki docs/sources/operations/troubleshooting/troubleshoot-operations.md
    examples:
      match:
        - 'level=error ts=2026-01-05T10:00:00Z caller=main.go:70 msg="validating config" err="unrecognized `object_store` type `minio`, which also does not match any named_stores."'
  - match: 'error recovering head from TSDB WAL: unknown record type'
    class: data-version
    meaning: A Loki newer than 3.7 wrote the write-ahead log, and this version cannot read it.
    fix: >-
      Start the newer version again. If you must go back, stop it cleanly first, which empties that log. Do not delete
      the log: recent lines could no longer be found.
    versions: "<3.8"
    source: grafana/loki docs/sources/setup/upgrade/_index.md @00260220
    examples:
      match:
        - 'level=error ts=2026-01-05T10:00:00Z msg="error running loki" err="error recovering head from TSDB WAL: unknown record type"'
  - match: 'maximum active stream limit exceeded'
    class: limit-reached
    object: max_global_streams_per_user
    meaning: There are too many combinations of labels, so lines of new streams are refused.
    fix: >-
      Move labels with many values, such as ids, into structured metadata. If the streams are all needed, raise
      max_global_streams_per_user.
    source: grafana/loki docs/sources/operations/troubleshooting/troubleshoot-ingest.md @0d73b922
    examples:
      match:
        - 'level=error ts=2026-01-05T10:00:00Z caller=manager.go:49 component=distributor msg="write operation failed" details="maximum active stream limit exceeded when trying to create stream"'
  - match: 'max entry size {} bytes exceeded for stream'
    class: limit-reached
    object: max_line_size
    meaning: A line is longer than max_line_size and is refused; since Loki 3 the default is 256 KB.
    fix: >-
      Make the sender write shorter lines, or raise limits_config.max_line_size. With max_line_size_truncate, Loki keeps
      the start of such lines and loses the rest.
    source: grafana/loki docs/sources/operations/troubleshooting/troubleshoot-ingest.md @0d73b922
    examples:
      match:
        - 'level=error ts=2026-01-05T10:00:00Z caller=manager.go:49 component=distributor msg="write operation failed" details="max entry size 262144 bytes exceeded for stream app while adding an entry with length 300000 bytes"'
  - match: 'entry for stream {} label names; limit'
    class: limit-reached
    object: max_label_names_per_series
    meaning: A stream has too many labels and is refused; Loki 3 lowered the default from 30 to 15.
    fix: Send fewer labels, and move the others into structured metadata.
    source: grafana/loki docs/sources/operations/troubleshooting/troubleshoot-ingest.md @0d73b922
    examples:
      match:
        - 'level=error ts=2026-01-05T10:00:00Z caller=manager.go:49 component=distributor msg="write operation failed" details="entry for stream app has 18 label names; limit 15"'
  - match: 'entry too far behind, entry timestamp is'
    class: limit-reached
    meaning: A line is much older than the newest one of its stream, and is refused.
    fix: Compare the clocks of the senders, and give each sender labels of its own.
    source: grafana/loki docs/sources/operations/troubleshooting/troubleshoot-ingest.md @0d73b922
    examples:
      match:
        - 'level=error ts=2026-01-05T10:00:00Z caller=manager.go:49 component=distributor msg="write operation failed" details="entry too far behind, entry timestamp is: 2026-01-05T07:00:00Z, oldest acceptable timestamp is: 2026-01-05T09:00:00Z"'
  - match: 'entry for stream {} has timestamp too new'
    class: clock
    meaning: The time of a line lies in the future, so it is refused.
    fix: Correct the sender's clock, or the time zone with which it reads the times of lines.
    source: grafana/loki docs/sources/operations/troubleshooting/troubleshoot-ingest.md @0d73b922
    examples:
      match:
        - 'level=error ts=2026-01-05T10:00:00Z caller=manager.go:49 component=distributor msg="write operation failed" details="entry for stream app has timestamp too new: 2026-01-05T12:00:00Z"'
  - match: 'at least one label pair is required per stream'
    class: setting-missing
    meaning: A sender pushes lines without a label, and they are refused.
    fix: Give the sender at least one label, such as job.
    source: grafana/loki docs/sources/operations/troubleshooting/troubleshoot-ingest.md @0d73b922
    examples:
      match:
        - 'level=error ts=2026-01-05T10:00:00Z caller=manager.go:49 component=distributor msg="write operation failed" details="error at least one label pair is required per stream"'
