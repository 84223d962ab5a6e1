product: fluentd
images: [fluent/fluentd, fluent/fluentd-kubernetes-daemonset, bitnami/fluentd]
repository: https://github.com/fluent/fluentd
data:
  - {path: /fluentd/log, note: uid 100 in Alpine tags}
rules:
  - match: 'fluentd worker is now running'
    role: ready
  - match: 'config error file="{file}" error_class=Fluent::ConfigError error="{cause}"'
    class: setting-invalid
    object: '{file}'
    meaning: The configuration is refused.
    fix: Correct it; fluentd --dry-run tests it.
    source: fluent/fluentd lib/fluent/supervisor.rb @ff8682d7
  - match: "Unknown output plugin '{type}'. Run 'gem search -rd fluent-plugin' to find plugins"
    class: module-missing
    meaning: The plugin, often elasticsearch, is not in the image.
    fix: >-
      Build an image with the gem that provides the output {type}. Its name may differ, as fluent-plugin-kafka does for
      kafka2; `gem search -rd fluent-plugin` lists the gems.
    source: fluent/fluentd lib/fluent/registry.rb @ff8682d7
    examples:
      match:
        - |
          fluentd-1  | Unknown output plugin 'kafka2'. Run 'gem search -rd fluent-plugin' to find plugins
          fluentd-1 exited with code 1
  - match: 'failed to flush the buffer. retry_times={} next_retry_time='
    class: connection-refused
    meaning: The target does not answer; it tries again with longer waits.
    fix: Check the error at the end of the line.
    source: fluent/fluentd lib/fluent/plugin/output.rb @ff8682d7
  - match: 'failed to write data into buffer by buffer overflow'
    class: limit-reached
    object: buffer
    meaning: The target is too slow or unavailable and the buffer is full.
    fix: Repair it first; then raise total_limit_size.
    source: fluent/fluentd lib/fluent/plugin/output.rb @ff8682d7
  - match: 'no nodes are available'
    class: peer-unreachable
    meaning: The forward output has no reachable receiver.
    fix: Check the receiver and both port types (tcp and udp for heartbeats).
    source: fluent/fluentd lib/fluent/plugin/out_forward/load_balancer.rb @ff8682d7
  - match: 'define <match fluent.**> to capture fluentd logs in top level is deprecated. Use <label @FLUENT_LOG> instead'
    role: noise
    meaning: A hint.
