product: fluent-bit
images: [fluent/fluent-bit, cr.fluentbit.io/fluent/fluent-bit, bitnami/fluent-bit]
ready:
  - 'stream processor started'
refuses:
  - says: "{name}: unknown configuration property '{key}'. The following properties are allowed:"
    class: setting-invalid
    object: '{key}'
    means: A key is misspelled or not known in this version.
    fix: Correct {key}.
    source: fluent/fluent-bit src/flb_config_map.c @d55459d4
  - says: 'configuration file contains errors'
    class: setting-invalid
    means: The file is refused; lines above name the place.
    fix: Correct it; YAML and the old form must have the right ending.
    source: fluent/fluent-bit src/flb_utils.c @d55459d4
  - says: "invalid output plugin '{name}'"
    class: module-missing
    means: The plugin does not exist in this build.
    fix: Correct the name.
    source: fluent/fluent-bit src/flb_help.c @d55459d4
  - says: 'cannot open database {file}'
    class: path-not-permitted
    object: '{file}'
    means: The file for reading positions cannot be made.
    fix: Mount a folder that can be written.
    source: fluent/fluent-bit src/flb_sqldb.c @d55459d4; fluent/fluent-bit-docs pipeline/inputs/tail.md @f92ae080
  - says: 'could not bind address {address}:{port}'
    class: port-taken
    object: '{port}'
    means: Port {port} is already in use.
    fix: 'Remove network_mode: host, or change the input.'
    source: fluent/fluent-bit src/flb_downstream.c @d55459d4
  - says: 'no upstream connections available'
    class: connection-refused
    means: The target does not answer; it tries again.
    fix: Check Host and Port of the output, and that both are on the same network.
    source: fluent/fluent-bit plugins/out_forward/forward.c @d55459d4
  - says: "chunk '{}' cannot be retried: task_id={}, input={in} > output={out}"
    class: setting-invalid
    means: Data is thrown away after the last try.
    fix: Repair the target; raise Retry_Limit.
    source: fluent/fluent-bit src/flb_engine.c @d55459d4
data:
  - {path: /fluent-bit/etc, note: configuration}
