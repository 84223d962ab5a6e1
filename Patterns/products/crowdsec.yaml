product: crowdsec
images: [crowdsecurity/crowdsec]
ready:
  - 'CrowdSec Local API listening on'
  - 'Starting processing data'
refuses:
  - says: 'No volume mounted for /var/lib/crowdsec/data'
    class: setting-missing
    object: /var/lib/crowdsec/data
    means: The data folder must be kept in a volume.
    fix: Mount a volume at /var/lib/crowdsec/data.
    source: crowdsecurity/crowdsec build/docker/docker_start.sh @a88b497b
  - says: 'no datasource enabled'
    class: setting-missing
    object: acquis.yaml
    means: No log is named that it should read.
    fix: Mount a file acquis.yaml that names the logs to /etc/crowdsec/acquis.yaml.
    source: crowdsecurity/crowdsec cmd/crowdsec/main.go @a88b497b
  - says: 'unable to create database client{cause}'
    class: connection-refused
    object: db_config
    means: It cannot open its database; the rest of the line says why.
    fix: Check db_config, or the rights of /var/lib/crowdsec/data.
    source: crowdsecurity/crowdsec cmd/crowdsec/run_in_svc.go @a88b497b
data:
  - {path: /var/lib/crowdsec/data}
  - {path: /etc/crowdsec}
