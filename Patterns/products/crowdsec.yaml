product: crowdsec
images: [crowdsecurity/crowdsec]
repository: https://github.com/crowdsecurity/crowdsec
data:
  - {path: /var/lib/crowdsec/data}
  - {path: /etc/crowdsec}
rules:
  - role: ready
    match:
      - 'CrowdSec Local API listening on'
      - 'Starting processing data'
  - match: 'No volume mounted for /var/lib/crowdsec/data'
    class: setting-missing
    object: /var/lib/crowdsec/data
    meaning: The data folder must be kept in a volume.
    fix: Mount a volume at /var/lib/crowdsec/data.
    source: crowdsecurity/crowdsec build/docker/docker_start.sh @a88b497b
  - match: 'no datasource enabled'
    class: setting-missing
    object: acquis.yaml
    meaning: No log source is configured.
    fix: Mount an acquis.yaml file that lists the logs at /etc/crowdsec/acquis.yaml.
    source: crowdsecurity/crowdsec cmd/crowdsec/main.go @a88b497b
    examples:
      match:
        - |
          crowdsec-1  | no datasource enabled
          crowdsec-1 exited with code 1
  - match: 'unable to create database client{cause}'
    class: connection-refused
    object: db_config
    meaning: It cannot open its database; the rest of the line says why.
    fix: Check db_config, or the permissions of /var/lib/crowdsec/data.
    source: crowdsecurity/crowdsec cmd/crowdsec/run_in_svc.go @a88b497b
