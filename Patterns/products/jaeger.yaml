product: jaeger
images: [jaegertracing/all-in-one, jaegertracing/jaeger, jaegertracing/jaeger-collector, jaegertracing/jaeger-query]
repository: https://github.com/jaegertracing/jaeger
data:
  - {path: /badger, note: only with badger; memory is the default and is lost at a restart}
rules:
  - match: "'{section}' has invalid keys: {keys}"
    class: setting-invalid
    meaning: The configuration (version 2) has unknown keys.
    fix: Correct them; version 2 takes a YAML file in the collector's format, not the old flags.
    source: go-viper/mapstructure mapstructure.go @6ffa40ae
    examples:
      match:
        - |
          jaeger-1  | 'service' has invalid keys: pipeline
          jaeger-1 exited with code 1
  - match: 'unknown storage type'
    class: setting-invalid
    object: SPAN_STORAGE_TYPE
    meaning: SPAN_STORAGE_TYPE (version 1) is not one of memory, cassandra, elasticsearch, badger, grpc or kafka.
    fix: Correct SPAN_STORAGE_TYPE.
    versions: "=1"
    source: jaegertracing/jaeger internal/storage/v1/factory/factory.go @v1.76.0
  - match: 'cannot find storage factory: {cause}'
    class: connection-refused
    meaning: The configuration of version 2 names a storage that is not defined.
    fix: Use the same name under jaeger_storage backends and in the exporter and query.
    source: jaegertracing/jaeger cmd/jaeger/internal/exporters/storageexporter/exporter.go @8498073f
  - match: 'Error Creating Dir: "{path}"'
    class: path-not-permitted
    object: /badger
    meaning: The user 10001 may not write the folder for badger.
    fix: Make the container's user (10001 by default) the owner of the mounted folder; a new named volume is owned by root and needs this too.
    source: dgraph-io/badger db.go @34dba21b
    examples:
      match:
        - |
          jaeger-1  | Error Creating Dir: "/badger/key"
          jaeger-1 exited with code 1
  - match: 'listen tcp {address}: bind: address already in use'
    class: port-taken
    meaning: Its port is already in use.
    fix: 'Remove network_mode: host, or stop the program that has this port.'
    source: tailscale/go src/syscall/zerrors_linux_amd64.go @32975027
