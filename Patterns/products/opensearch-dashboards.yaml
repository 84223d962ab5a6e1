product: opensearch-dashboards
images: [opensearchproject/opensearch-dashboards, bitnami/opensearch-dashboards]
ready:
  - 'http server running at http'
refuses:
  - says: '[ConnectionError]: connect ECONNREFUSED {}:{port}'
    class: connection-refused
    means: OpenSearch does not answer; normal for a minute at the start.
    fix: Check the log of opensearch; use https://opensearch:9200 in OPENSEARCH_HOSTS.
    source: opensearch-project/security#1449
  - says: '[ConnectionError]: getaddrinfo ENOTFOUND {host}'
    class: name-not-resolved
    object: '{host}'
    means: The host name in OPENSEARCH_HOSTS is unknown in this network.
    fix: Use the service name and put both on one network.
    source: Websoft9/docker-library#429
  - says: '[ConnectionError]: socket hang up'
    class: protocol-mismatch
    object: https
    means: http is spoken to a TLS port.
    fix: Write https:// in OPENSEARCH_HOSTS.
    source: opensearch-project/OpenSearch-Dashboards#326
  - says: '[ResponseError]: Response Error'
    class: wrong-credentials
    object: OPENSEARCH_USERNAME
    means: The service user is refused; the default is kibanaserver with its demo password.
    fix: Give the right OPENSEARCH_USERNAME and OPENSEARCH_PASSWORD.
    source: wazuh/wazuh-docker#771
  - says: '[ConnectionError]: self signed certificate'
    class: tls
    object: OPENSEARCH_SSL_VERIFICATIONMODE
    means: The dashboards do not trust the certificate of OpenSearch.
    fix: Mount its CA and set opensearch.ssl.certificateAuthorities.
    source: seen in public reports
harmless:
  - says: 'Disabling OpenSearch Security Dashboards Plugin'
    why: As asked for by DISABLE_SECURITY_DASHBOARDS_PLUGIN.
data:
  - {path: /usr/share/opensearch-dashboards/config, note: configuration only; dashboards are stored in OpenSearch}
