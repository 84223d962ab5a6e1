product: vector
images: [timberio/vector]
repository: https://github.com/vectordotdev/vector
data:
  - {path: /var/lib/vector}
rules:
  - match: 'Vector has started.'
    role: ready
  - match: 'Configuration error.{cause}'
    class: setting-invalid
    meaning: The configuration is invalid; the error field gives the location and the reason.
    fix: Correct the configuration, and check it with vector validate.
    source: vectordotdev/vector src/cli.rs @c3445d42
    examples:
      match:
        - |
          vector-1  | Configuration error. error=unknown field `input`
          vector-1 exited with code 1
  - match: 'Config file not found in path.'
    class: file-missing
    object: /etc/vector/vector.yaml
    meaning: No configuration was found at the given path.
    fix: Mount it at /etc/vector/vector.yaml; from 0.34 on the default is no longer vector.toml.
    source: vectordotdev/vector src/config/loading/mod.rs @c3445d42
  - match: 'No sources defined in the config.'
    class: setting-missing
    object: sources
    meaning: No source is configured.
    fix: Add a source.
    source: vectordotdev/vector src/config/validation.rs @c3445d42
  - match: 'No sinks defined in the config.'
    class: setting-missing
    object: sinks
    meaning: No sink is configured.
    fix: Add a sink.
    source: vectordotdev/vector src/config/validation.rs @c3445d42
  - match: 'data_dir "{path}" does not exist'
    class: path-not-permitted
    object: data_dir
    meaning: The folder for its state is missing.
    fix: Mount a volume at /var/lib/vector.
    source: vectordotdev/vector lib/vector-core/src/config/global_options.rs @c3445d42
  - match: 'data_dir "{path}" is not writable'
    class: path-not-permitted
    object: data_dir
    meaning: The folder cannot be written.
    fix: Check that the user of the container may write to {path}, and that it is not mounted read-only.
    source: vectordotdev/vector lib/vector-core/src/config/global_options.rs @c3445d42
  - match: 'Missing environment variable'
    class: setting-missing
    meaning: A ${VARIABLE} in the configuration is not set.
    fix: Set it or give a default with ${NAME:-value}.
    source: vectordotdev/vector src/config/vars.rs @c3445d42
  - match: 'Healthcheck failed.'
    class: connection-refused
    meaning: A sink did not respond at startup; Vector keeps trying unless --require-healthy is set.
    fix: Check the endpoint of that sink, and that both are on the same network.
    source: vectordotdev/vector src/topology/builder.rs @c3445d42
  - match: 'Healthcheck disabled.'
    role: noise
    meaning: As configured.
