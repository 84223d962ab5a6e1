# Elasticsearch and OpenSearch errors that their clients report.
rules:
  - match:
      - 'blocked by: [{}/index read-only / allow delete (api)]'
      - 'index has read-only-allow-delete block'
    class: disk-full
    title: An index is read-only because the disk is nearly full
    meaning: The server blocks writes when its disk passes the flood-stage watermark, 95% by default.
    fix: >-
      Free disk space or enlarge the disk. Since 7.4 the block is then lifted automatically; before that, set
      index.blocks.read_only_allow_delete to null.
    examples:
      match:
        - 'ClusterBlockException: index [logs] blocked by: [TOO_MANY_REQUESTS/12/disk usage exceeded flood-stage watermark, index has read-only-allow-delete block];'

  - match:
      - 'no such index [{name}]'
      - 'index_not_found_exception'
    class: database-not-prepared
    title: The search index does not exist
    meaning: It has not been created yet, or has another name.
    fix: >-
      Compare the name with GET /_cat/indices, and run the application's indexing command if the index is missing.
    examples:
      match:
        - 'elasticsearch.NotFoundError: NotFoundError(404, ''index_not_found_exception'', ''no such index [products]'')'

  - match: 'missing authentication credentials'
    class: wrong-credentials
    title: The client sends no credentials to Elasticsearch
    meaning: Elasticsearch 8 and later require a login by default.
    fix: Give the client a user and password, or an API key.
    examples:
      match:
        - 'elasticsearch.AuthenticationException: AuthenticationException(401, ''security_exception'', ''missing authentication credentials for REST request [/]'')'

  - match:
      - 'Accept version must be either version'
      - 'The client noticed that the server is not Elasticsearch'
    class: protocol-mismatch
    title: The Elasticsearch client does not match the server
    meaning: The client is a major version ahead of the server, or the server is another product.
    fix: Pin the client library to the server's major version. For OpenSearch, use the OpenSearch client.
    examples:
      match:
        - 'elasticsearch.BadRequestError: BadRequestError(400, ''media_type_header_exception'', Accept version must be either version 8 or 7, but found 9.)'

  - match: 'this action would add [{}] shards, but this cluster currently has [{}]/[{}] maximum {} shards open'
    class: limit-reached
    title: The cluster has reached its shard limit
    meaning: Each data node may hold 1,000 shards by default, and unassigned replicas count too.
    fix: Add a node, or increase cluster.max_shards_per_node while you merge small indices.
    examples:
      match:
        - 'ValidationException: this action would add [2] shards, but this cluster currently has [1000]/[1000] maximum normal shards open'

  - match:
      - 'Elasticsearch exited unexpectedly, with exit code 137'
      - 'Elasticsearch died while starting up, with exit code 137'
      - 'Elasticsearch died while starting up, exit code: 137'
    class: out-of-memory
    title: Elasticsearch was killed, probably for lack of memory
    meaning: Exit code 137 means that the Java process received SIGKILL.
    fix: >-
      Give the container or Docker's virtual machine more memory, or set -Xms and -Xmx in ES_JAVA_OPTS to at most half
      of the available memory.
    examples:
      match:
        - 'ERROR: Elasticsearch exited unexpectedly, with exit code 137'
        - 'ERROR: Elasticsearch died while starting up, exit code: 137'
