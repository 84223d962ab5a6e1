product: fluent-bit
images: [fluent/fluent-bit, cr.fluentbit.io/fluent/fluent-bit, bitnami/fluent-bit]
repository: https://github.com/fluent/fluent-bit
data:
  - {path: /fluent-bit/etc, read: true, note: configuration}
rules:
  - match: 'stream processor started'
    role: ready
  - match: "{name}: unknown configuration property '{key}'. The following properties are allowed:"
    class: setting-invalid
    object: '{key}'
    meaning: A key is misspelled or not known in this version.
    fix: Correct {key}.
    source: fluent/fluent-bit src/flb_config_map.c @d55459d4
  - match: 'configuration file contains errors'
    class: setting-invalid
    meaning: The configuration file is invalid; the lines above give the location.
    fix: Correct it; the file extension must match the format (YAML or classic).
    source: fluent/fluent-bit src/flb_utils.c @d55459d4
    examples:
      match:
        - |
          fluent-bit-1  | [error] configuration file contains errors, aborting.
          fluent-bit-1 exited with code 1
  - match: "invalid output plugin '{name}'"
    class: module-missing
    meaning: The plugin does not exist in this build.
    fix: Correct the name.
    source: fluent/fluent-bit src/flb_help.c @d55459d4
  - match: 'cannot open database {file}'
    class: path-not-permitted
    object: '{file}'
    meaning: The database file that stores read offsets cannot be created.
    fix: Mount a folder that can be written.
    source: fluent/fluent-bit src/flb_sqldb.c @d55459d4; fluent/fluent-bit-docs pipeline/inputs/tail.md @f92ae080
  - match: 'could not bind address {address}:{port}'
    class: port-taken
    object: '{port}'
    meaning: Port {port} is already in use.
    fix: 'Remove network_mode: host, or change the input.'
    source: fluent/fluent-bit src/flb_downstream.c @d55459d4
  - match: 'no upstream connections available'
    class: connection-refused
    meaning: The target does not answer; it tries again.
    fix: Check Host and Port of the output, and that both are on the same network.
    source: fluent/fluent-bit plugins/out_forward/forward.c @d55459d4
  - match: "chunk '{}' cannot be retried: task_id={}, input={in} > output={out}"
    class: setting-invalid
    meaning: Data is discarded after the last retry.
    fix: Repair the target; raise Retry_Limit.
    source: fluent/fluent-bit src/flb_engine.c @d55459d4
