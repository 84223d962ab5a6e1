product: kibana
images: [kibana, docker.elastic.co/kibana/kibana, bitnami/kibana]
repository: https://github.com/elastic/kibana
data:
  - {path: /usr/share/kibana/data, note: holds only an id and a few keys}
rules:
  - role: ready
    match:
      - 'Kibana is now available'
      - 'Status changed from yellow to green - Ready'
      - '[http.server.Kibana] http server running at'
  - match: 'Unable to retrieve version information from Elasticsearch nodes. connect ECONNREFUSED {ip}:{port}'
    class: connection-refused
    object: '{ip}:{port}'
    meaning: Elasticsearch does not answer; normal for a minute at the start, a fault if it persists.
    fix: Check the elasticsearch log, since that service has usually stopped. Otherwise, correct ELASTICSEARCH_HOSTS.
    source: deviantony/docker-elk#995
    examples:
      match:
        - |
          kibana-1  | Unable to retrieve version information from Elasticsearch nodes. connect ECONNREFUSED 172.18.0.2:9200
  - match: 'Unable to retrieve version information from Elasticsearch nodes. getaddrinfo ENOTFOUND {host}'
    class: name-not-resolved
    object: '{host}'
    meaning: The host name in ELASTICSEARCH_HOSTS is unknown in this network.
    fix: Use the service name and put both on one network.
    source: bitnami/charts#21286
  - match: 'Unable to retrieve version information from Elasticsearch nodes. socket hang up - Local: {}, Remote:'
    class: protocol-mismatch
    object: https
    meaning: Kibana is sending plain HTTP to a port that requires HTTPS.
    fix: Use https:// in ELASTICSEARCH_HOSTS and give the CA.
    source: sherifabdlnaby/elastdocker#101
  - match: 'Unable to retrieve version information from Elasticsearch nodes. security_exception: [security_exception] Reason: unable to authenticate user [{user}] for REST request'
    class: wrong-credentials
    object: kibana_system
    meaning: The password of the service user is not set or wrong.
    fix: Set the password of kibana_system in Elasticsearch (reset tool or setup container) and give it as ELASTICSEARCH_PASSWORD.
    source: deviantony/docker-elk#777
  - match: 'Unable to complete saved object migrations for the [{index}] index'
    class: data-version
    object: '{index}'
    meaning: The saved objects could not be migrated to this version; the rest of the line says why.
    fix: 'Correct what the rest of the line reports, or go back to the version that wrote them. A full Elasticsearch disk also causes this, so check its log.'
    source: seen in public reports
    examples:
      match:
        - |
          kibana-1  | Unable to complete saved object migrations for the [.kibana] index
          kibana-1 exited with code 1
  - match: '[config validation of [elasticsearch].username]: value of "elastic" is forbidden'
    class: setting-invalid
    object: elasticsearch.username
    meaning: From 8.0 on Kibana refuses the superuser.
    fix: Use kibana_system or a service account token.
    versions: ">=8"
    source: elastic/kibana elasticsearch_config.ts
  - match: 'This version of Kibana (v{kibana}) is incompatible with the following Elasticsearch nodes in your cluster: v{es} @ {address} ('
    class: protocol-mismatch
    meaning: Both must have the same major version and Kibana may not be newer.
    fix: Use the same tag for both images.
    source: elastic/kibana ensure_es_version.ts
  - match: 'Unknown configuration key(s): "{key}"'
    class: setting-invalid
    object: '{key}'
    meaning: kibana.yml or the environment has a key that this version does not know.
    fix: Remove {key}.
    source: elastic/kibana ensure_valid_configuration.ts
  - match: 'Another Kibana instance appears to be migrating the index'
    class: data-locked
    object: .kibana
    meaning: An earlier upgrade was interrupted, or two instances start at once.
    fix: Run only one instance. If no other one runs, take a snapshot and check that the index in the line is not the only copy of your saved objects; only then delete it.
    replaces-data: true
    source: seen in public reports
    examples:
      no-match:
        - 'Another Kibana instance appears to be migrating the index: No space left on device'
  - match: 'Reason: missing authentication credentials'
    class: wrong-credentials
    object: ELASTICSEARCH_PASSWORD
    meaning: Elasticsearch requires credentials, but none are set.
    fix: Set ELASTICSEARCH_USERNAME=kibana_system and ELASTICSEARCH_PASSWORD, or a service token.
    source: seen in public reports
  - class: tls
    match:
      - 'Unable to retrieve version information from Elasticsearch nodes. self-signed certificate'
    object: ELASTICSEARCH_SSL_CERTIFICATEAUTHORITIES
    meaning: Kibana does not trust the certificate of Elasticsearch.
    fix: Mount the CA of Elasticsearch and set ELASTICSEARCH_SSL_CERTIFICATEAUTHORITIES to its path.
    source: elastic/kibana
  - role: noise
    match:
      - 'Generating a random key for xpack.security.encryptionKey'
      - 'Generating a random key for xpack.reporting.encryptionKey'
    meaning: Login sessions and pending reports are lost on each restart until a fixed key is set.
  - match: 'Chromium sandbox provides an additional layer of protection'
    role: noise
    meaning: A notice about report generation.
