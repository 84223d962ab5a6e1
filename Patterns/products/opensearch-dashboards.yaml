product: opensearch-dashboards
images: [opensearchproject/opensearch-dashboards, bitnami/opensearch-dashboards]
repository: https://github.com/opensearch-project/OpenSearch-Dashboards
data:
  - {path: /usr/share/opensearch-dashboards/config, read: true, note: configuration only; dashboards are stored in OpenSearch}
rules:
  - match: 'http server running at http'
    role: ready
  - match: '[ConnectionError]: connect ECONNREFUSED {}:{port}'
    class: connection-refused
    meaning: OpenSearch does not answer; normal for a minute at the start.
    fix: Check the log of opensearch; use https://opensearch:9200 in OPENSEARCH_HOSTS.
    source: opensearch-project/security#1449
  - match: '[ConnectionError]: getaddrinfo ENOTFOUND {host}'
    class: name-not-resolved
    object: '{host}'
    meaning: The host name in OPENSEARCH_HOSTS is unknown in this network.
    fix: Use the service name and put both on one network.
    source: Websoft9/docker-library#429
  - match: '[ConnectionError]: socket hang up'
    class: protocol-mismatch
    object: https
    meaning: Plain HTTP is being sent to a TLS port.
    fix: Write https:// in OPENSEARCH_HOSTS.
    source: opensearch-project/OpenSearch-Dashboards#326
  - match: '[ResponseError]: Response Error'
    class: wrong-credentials
    object: OPENSEARCH_USERNAME
    meaning: The service user is refused; the default is kibanaserver with its demo password.
    fix: Give the right OPENSEARCH_USERNAME and OPENSEARCH_PASSWORD.
    source: wazuh/wazuh-docker#771
  - match: '[ConnectionError]: self signed certificate'
    class: tls
    object: OPENSEARCH_SSL_VERIFICATIONMODE
    meaning: The dashboards do not trust the certificate of OpenSearch.
    fix: Mount its CA and set opensearch.ssl.certificateAuthorities.
    source: seen in public reports
  - match: 'Disabling OpenSearch Security Dashboards Plugin'
    role: noise
    meaning: As asked for by DISABLE_SECURITY_DASHBOARDS_PLUGIN.
