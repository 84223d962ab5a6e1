product: otel-collector
images: [otel/opentelemetry-collector, otel/opentelemetry-collector-contrib, ghcr.io/open-telemetry/opentelemetry-collector-releases/opentelemetry-collector-contrib]
repository: https://github.com/open-telemetry/opentelemetry-collector
rules:
  - match: "'{section}' has invalid keys: {keys}"
    class: setting-invalid
    meaning: The configuration has an unknown or removed key.
    fix: Correct the entry that the line names.
    source: go-viper/mapstructure mapstructure.go @6ffa40ae
  - match: 'unknown type: "{type}" for id: "{}" (valid values:'
    class: setting-invalid
    meaning: The component is not in this build, or was removed (logging became debug, jaeger exporter is gone).
    fix: Use the contrib image, or the newer name.
    source: open-telemetry/opentelemetry-collector otelcol/internal/configunmarshaler/configs.go @934999fb
  - match: 'references {} "{}" which is not configured'
    class: setting-missing
    meaning: A pipeline uses a component that is not defined above.
    fix: Define it or correct the name.
    source: open-telemetry/opentelemetry-collector otelcol/config.go @934999fb
  - match: 'unable to read the file file:{file}: open {}: no such file or directory'
    class: file-missing
    object: '{file}'
    meaning: The configuration is not in the container.
    fix: Mount it at /etc/otelcol/config.yaml, or /etc/otelcol-contrib/config.yaml for contrib.
    source: open-telemetry/opentelemetry-collector confmap/confmaptest/configtest.go @934999fb
  - match: 'at least one config flag must be provided'
    class: setting-missing
    object: '--config'
    meaning: The command has no --config.
    fix: Keep the image's command.
    source: open-telemetry/opentelemetry-collector otelcol/command.go @934999fb
  - match: 'failed to get config: cannot unmarshal the configuration: {cause}'
    class: setting-invalid
    meaning: The configuration does not have the expected structure.
    fix: >-
      Correct the keys that the next log lines name in the collector's configuration. Some components exist only in the
      contrib image.
    source: open-telemetry/opentelemetry-collector otelcol/configprovider.go @934999fb
    examples:
      match:
        - |
          otel-collector-1  | Error: failed to get config: cannot unmarshal the configuration: decoding failed due to the following error(s):
          otel-collector-1 exited with code 1
  - match: 'Exporting failed. Will retry the request after interval.'
    class: connection-refused
    meaning: The target does not answer.
    fix: 'Check the endpoint of the exporter against the error in the line. Exporters use TLS by default, so the target needs a certificate that the collector trusts.'
    source: open-telemetry/opentelemetry-collector exporter/exporterhelper/internal/retry_sender.go @934999fb
    examples:
      match:
        - 'ERROR Exporting failed. Will retry the request after interval.'
  - match: 'sending queue is full'
    class: limit-reached
    object: sending_queue
    meaning: The target is unavailable for too long and data is dropped.
    fix: Fix the export target; increase the queue size.
    source: open-telemetry/opentelemetry-collector exporter/exporterhelper/internal/queue/queue.go @934999fb
    examples:
      match:
        - |
          otel-collector-1  | error Exporting failed. Rejecting data. {"error": "sending queue is full"}
  - match: 'failed to start "{}" receiver: listen tcp {address}: bind: address already in use'
    class: port-taken
    object: '4317'
    meaning: Port 4317 is already in use.
    fix: Change the endpoint of that receiver.
    source: open-telemetry/opentelemetry-collector service/internal/graph/graph.go @934999fb
