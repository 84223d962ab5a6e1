product: promtail
images: [grafana/promtail]
repository: https://github.com/grafana/loki
data:
  - {path: /tmp/positions.yaml, note: 'keep it on a volume, else all logs are read again'}
rules:
  - match: 'Starting Promtail'
    role: ready
  - match: 'Unable to parse config: {cause}'
    class: setting-invalid
    meaning: The configuration is missing or has an error.
    fix: Mount it at /etc/promtail/config.yml and correct the named field.
    source: grafana/loki clients/cmd/promtail/main.go @v3.6.0
  - match: 'error sending batch, will retry'
    class: connection-refused
    meaning: Loki does not answer; the error field has the reason. It tries again, and later gives up on that batch.
    fix: Use http://loki:3100/loki/api/v1/push and let both share a network.
    source: grafana/loki clients/pkg/promtail/client/client.go @v3.6.0
  - match: 'final error sending batch'
    class: setting-invalid
    meaning: Loki refused a batch permanently, with 400 (old or invalid lines), 429 (rate limit) or 404 (wrong address).
    fix: >-
      Check that Loki runs at the URL under clients. Status 429 means that a rate limit of Loki is too low, and 400 that
      it rejects the entries.
    source: grafana/loki clients/pkg/promtail/client/client.go @v3.6.0
    examples:
      match:
        - |
          promtail-1  | level=error msg="final error sending batch" status=400
          promtail-1 exited with code 1
  - match: 'error creating promtail{cause}'
    class: setting-invalid
    meaning: A section of the configuration cannot be started.
    fix: Correct what the rest of the line names in the configuration.
    source: grafana/loki clients/cmd/promtail/main.go @v3.6.0
  - match: 'failed to tail file'
    class: path-not-permitted
    meaning: A log file cannot be opened.
    fix: Check that the file is mounted, and that the user of the container may read it.
    source: grafana/loki clients/pkg/promtail/targets/file/filetarget.go @v3.6.0
  - match: 'Unable to refresh target groups{cause}'
    class: path-not-permitted
    object: /var/run/docker.sock
    meaning: Service discovery fails, so no new targets are found.
    fix: >-
      Check the address in the error. For docker_sd_configs, set host to a Docker socket proxy that allows only reading
      containers and networks.
    source: prometheus/prometheus discovery/refresh/refresh.go
    examples:
      match:
        - |
          promtail-1  | level=error msg="Unable to refresh target groups" err="error while listing containers"
          promtail-1 exited with code 1
  - match: 'finished transferring logs'
    role: noise
    meaning: A container stopped.
