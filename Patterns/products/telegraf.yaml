product: telegraf
images: [telegraf, bitnami/telegraf]
repository: https://github.com/influxdata/telegraf
data:
  - {path: /etc/telegraf, read: true, note: configuration}
rules:
  - match: 'Loaded inputs:'
    role: ready
  - match: 'error loading config file {file}: {cause}'
    class: setting-invalid
    object: '{file}'
    meaning: The configuration has an error.
    fix: Correct the configuration, and check it with telegraf --test.
    source: influxdata/telegraf cmd/telegraf/telegraf.go @b2726314
    examples:
      match:
        - |
          telegraf-1  | error loading config file /etc/telegraf/telegraf.conf: line 12: invalid TOML syntax
          telegraf-1 exited with code 1
  - match: 'no outputs found, probably invalid config file provided'
    class: setting-missing
    object: outputs
    meaning: No output is configured.
    fix: Mount a full telegraf.conf at /etc/telegraf/telegraf.conf.
    source: influxdata/telegraf cmd/telegraf/telegraf.go @b2726314
  - match: 'no inputs found, probably invalid config file provided'
    class: setting-missing
    object: inputs
    meaning: No input is configured.
    fix: Add an [[inputs...]] section to telegraf.conf, and check that the file is mounted at /etc/telegraf/telegraf.conf.
    source: influxdata/telegraf cmd/telegraf/telegraf.go @b2726314
  - match: 'Failed to connect to [{output}], retrying in 15s, error was {cause}'
    class: connection-refused
    object: '{output}'
    meaning: The output did not respond at startup; Telegraf retries once and then exits.
    fix: Start Telegraf later, and use the output's service name.
    source: influxdata/telegraf agent/agent.go @b2726314
    examples:
      match:
        - |
          telegraf-1  | Failed to connect to [outputs.mqtt], retrying in 15s, error was "dial tcp 172.18.0.2:1883: connect: connection refused"
  - match: 'failed to write metrics to {bucket} (401 Unauthorized):'
    class: wrong-credentials
    meaning: The token is wrong or has no permission for that bucket.
    fix: Use a token with write permission.
    source: influxdata/telegraf plugins/outputs/influxdb_v2/http.go @b2726314
    examples:
      match:
        - |
          telegraf-1  | failed to write metrics to metrics (401 Unauthorized): unauthorized access
  - match: 'permission denied while trying to connect to the {} at unix:///var/run/docker.sock'
    class: path-not-permitted
    object: /var/run/docker.sock
    meaning: Telegraf runs as its own user, which has no permission to use the socket.
    fix: >-
      Set the endpoint of inputs.docker to a Docker socket proxy that allows only reading. Decide whether to add the
      socket's group with group_add instead: that gives the container control of the host.
    source: moby/moby client
    examples:
      match:
        - |
          telegraf-1  | permission denied while trying to connect to the Docker daemon socket at unix:///var/run/docker.sock
          telegraf-1 exited with code 1
  - match: 'undefined but requested input: {name}'
    class: module-missing
    meaning: A plugin does not exist or was removed.
    fix: Correct the name.
    source: influxdata/telegraf config/config.go @b2726314
  - match: 'Metric buffer overflow; {} metrics have been dropped'
    class: limit-reached
    object: metric_buffer_limit
    meaning: The output is too slow or unavailable.
    fix: Check why the output does not answer; the dropped metrics cannot be recovered.
    source: influxdata/telegraf models/running_output.go @b2726314
    examples:
      match:
        - |
          telegraf-1  | Metric buffer overflow; 250 metrics have been dropped
