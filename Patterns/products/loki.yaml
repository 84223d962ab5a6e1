product: loki
images: [grafana/loki]
image-names: [loki]
data:
  - {path: /loki, uid: 10001, store: true}
rules:
  - match: 'Loki started'
    role: ready
  - match: 'failed parsing config: {file}: yaml: unmarshal errors:'
    class: setting-invalid
    meaning: The next lines name fields that this version does not know, or wrong values.
    fix: Remove or rename them; 3.0 dropped many old ones.
    source: grafana/loki cmd/loki/main.go @65e30f84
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
