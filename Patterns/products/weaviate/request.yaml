product: weaviate
rules:
  - id: weaviate/request/backup-id-taken
    title: A backup with this id already exists
    severity: warning
    match:
      - 'eaviate{}backup {id:word} already exists at'
      - 'status code: {:int}, error: {}:[{}message{}backup {id:word} already exists at'
      - '/v1/{}backup {id:word} already exists at'
      - 'with response body{}backup {id:word} already exists at'
    in: text
    proves: No new backup was made; the old one is unchanged.
    source: weaviate/weaviate usecases/backup/scheduler.go @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/backups/filesystem: status code: 422, error: {"error":[{"message":"backup \"nightly\" already exists at \"/backups/nightly\""}]}'
      no-match:
        - 'INFO backup nightly created'

  - id: weaviate/request/backup-id-unknown
    title: A restore names a backup that the backend does not have
    severity: warning
    match:
      - 'backup id {id:word} does not exist'
    in: text
    proves: Nothing was restored.
    source: weaviate/weaviate usecases/backup/scheduler.go @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/backups/filesystem/nightly/restore: status code: 404, error: {"error":[{"message":"backup id \"nightly\" does not exist: not found"}]}'
      no-match:
        - 'INFO backup id nightly'

  - id: weaviate/request/collection-exists
    title: A client creates a collection that already exists
    severity: warning
    match:
      - 'eaviate{}class name {collection:word} already exists'
      - 'status code: {:int}, error: {}:[{}message{}class name {collection:word} already exists'
      - '/v1/{}class name {collection:word} already exists'
      - 'explorer: {}class name {collection:word} already exists'
      - 'protocol GRPC{}class name {collection:word} already exists'
      - 'with response body{}class name {collection:word} already exists'
      - 'class already exists: found similar class'
    in: text
    unless:
      - 'restore class'
    proves: The existing collection is unchanged.
    source: weaviate/weaviate cluster/schema/manager.go @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/schema: status code: 422, error: {"error":[{"message":"class name Note already exists"}]}'
      no-match:
        - 'ERROR class name Note already exists'

  - id: weaviate/request/collection-unknown
    title: A request names a collection that does not exist
    severity: warning
    match:
      - 'could not find class {collection:word} in schema'
      - 'Cannot query field {collection:word} on type {}GetObjectsObj'
      - 'Cannot query field {collection:word} on type {}AggregateObjectsObj'
      - 'class {collection:word} not found in schema'
    in: text
    unless:
      - 'hashtree level'
      - 'hashbeat iteration failed'
      - 'init local shard'
    proves: The schema of the node lacks the collection.
    also:
      - weaviate/api/collection-missing
      - weaviate/client/query-failed
    source: weaviate/weaviate adapters/handlers/grpc/v1 @v1.39.0
    examples:
      match:
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message could not find class Note in schema.'
        - 'ERROR query: Cannot query field "Note" on type "GetObjectsObj".'
      no-match:
        - 'ERROR Cannot query field "note" on type "Query".'

  - id: weaviate/request/db-users-off
    title: A client tries to manage users, but database users are not enabled
    severity: warning
    match:
      - 'db user management is not enabled'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate adapters/handlers/rest/db_users @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/users/db/a: status code: 422, error: {"error":[{"message":"db user management is not enabled"}]}'
      no-match:
        - 'INFO db user created'

  - id: weaviate/request/graphql-off
    title: A client uses GraphQL, which is disabled
    severity: warning
    match:
      - 'graphql api is disabled'
    in: text
    proves: The query was refused.
    source: weaviate/weaviate adapters/handlers/rest/handlers_graphql.go @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/graphql: status code: 422, error: {"error":[{"message":"graphql api is disabled"}]}'
      no-match:
        - 'INFO graphql api is ready'

  - id: weaviate/request/index-missing
    title: A filter or search needs an index that the collection lacks
    severity: warning
    match:
      - 'by property {property:word} requires inverted index'
      - 'by property {property:word} count requires inverted index'
      - 'must be indexed to be filterable'
    in: text
    proves: The query was refused.
    also:
      - weaviate/client/query-failed
    source: weaviate/weaviate adapters/repos/db/inverted @v1.39.0
    examples:
      match:
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message Filtering by property ''tag'' requires inverted index. Is `indexFilterable` option of property ''tag'' enabled?.'
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message Nullstate must be indexed to be filterable! Add `indexNullState: true` to the invertedIndexConfig.'
      no-match:
        - 'INFO inverted index built'

  - id: weaviate/request/module-not-enabled
    title: A request needs a module that is not enabled
    severity: warning
    match:
      - 'no module with name {module:word} present'
      - 'module with name {module:word} doesn{}t exist'
      - 'vectorizer module not found with name: {module:word}'
      - 'no vectorizer found for class'
      - 'Is a generative module enabled'
      - 'the rerank module enabled'
    in: text
    unless:
      - 'default vectorizer module'
    proves: The node has not loaded the module that the collection or the query names.
    source: weaviate/weaviate usecases/modules @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/schema: status code: 422, error: {"error":[{"message":"vectorizer: no module with name \"text2vec-ollama\" present"}]}'
        - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"no vectorizer found for class \"Note\""}]}'
      no-match:
        - '{"action":"startup","error":"default vectorizer module: no module with name \"text2vec-cohere\" present","level":"fatal","msg":"invalid config"}'

  - id: weaviate/request/near-text-unknown
    title: A collection cannot be searched by text
    severity: warning
    match: 'Unknown argument {}nearText{} on field'
    in: text
    proves: No loaded module is the vectorizer of this collection.
    proves-not: That a module is missing. A collection without a vectorizer has no nearText with any module.
    source: weaviate/weaviate usecases/modules @v1.39.0
    examples:
      match:
        - 'ERROR query: Unknown argument "nearText" on field "Note" of type "GetObjectsObj".'
      no-match:
        - 'ERROR query: Unknown argument "nearTxt" on field "Note" of type "GetObjectsObj".'

  - id: weaviate/request/no-schema
    title: A query was sent to a node without collections
    severity: warning
    match:
      - 'no graphql provider present, this is most likely because no schema is present'
    in: text
    proves: The node has no collection at all.
    source: weaviate/weaviate adapters/handlers/rest/handlers_graphql.go @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/graphql: status code: 422, error: {"error":[{"message":"no graphql provider present, this is most likely because no schema is present. Import a schema first!"}]}'
      no-match:
        - 'ERROR POST /v1/graphql: status code: 422, error: {"error":[{"message":"graphql api is disabled"}]}'

  - id: weaviate/request/no-vectorizer
    title: A text search was sent to a collection without a vectorizer
    severity: warning
    match:
      - 'VectorFromInput was called without vectorizer'
      - 'has no vectorizer module configured'
    in: text
    proves: The collection cannot turn text into a vector.
    also:
      - weaviate/client/query-failed
    source: weaviate/weaviate usecases/modules/modules.go @v1.39.0
    examples:
      match:
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message VectorFromInput was called without vectorizer.'
      no-match:
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message tenant not found.'

  - id: weaviate/request/not-enough-memory
    title: The memory guard of a node refused a write
    severity: warning
    match:
      - 'cannot process batch: not enough memory'
      - 'cannot process {:word} object: not enough memory'
      - 'vectors: not enough memory'
    in: text
    unless:
      - 'not enough memory mappings'
    proves: The heap of the node is close to GOMEMLIMIT. The process was not killed.
    source: weaviate/weaviate usecases/memwatch/monitor.go @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/batch/objects: status code: 500, error: {"error":[{"message":"batch objects: cannot process batch: not enough memory"}]}'
      no-match:
        - 'ERROR POST /v1/batch/objects: status code: 500, error: {"error":[{"message":"cannot process batch: not enough memory mappings"}]}'

  - id: weaviate/request/ollama-model-missing
    title: Ollama does not have the model that a collection uses
    severity: warning
    match:
      - 'Ollama API failed with error: model {}not found'
    in: text
    proves: Ollama runs, and the model was not pulled.
    also:
      - weaviate/module/ollama-failed
    source: weaviate/weaviate modules/text2vec-ollama/clients @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"connection to Ollama API failed with error: model \"nomic-embed-text\" not found, try pulling it first"}]}'
      no-match:
        - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"connection to Ollama API failed with status: 500"}]}'

  - id: weaviate/request/property-type
    title: A value does not have the data type of its property
    severity: warning
    match:
      - 'invalid {type:word} property {property:word} on class {collection:word}'
      - 'invalid {type:word} array property {property:word} on class {collection:word}'
    in: text
    proves: The object was not stored.
    source: weaviate/weaviate usecases/objects/validation @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/objects: status code: 422, error: {"error":[{"message":"invalid object: invalid text property ''year'' on class ''Note'': not a string, but json.Number"}]}'
      no-match:
        - 'ERROR invalid property year'

  - id: weaviate/request/property-unknown
    title: A request names a property that the collection does not have
    severity: warning
    match:
      - 'no such prop with name {property:word} found in class {collection:word}'
    in: text
    unless:
      - "with name 'id' found"
      - "with name '_id' found"
      - "with name '_additional' found"
    proves: The request was refused.
    also:
      - weaviate/client/query-failed
    source: weaviate/weaviate entities/schema @v1.39.0
    examples:
      match:
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message no such prop with name ''title'' found in class ''Note'' in the schema.'
      no-match:
        - 'ERROR no such property: title'

  - id: weaviate/request/property-reserved
    title: A request uses a reserved name as a property
    severity: warning
    match:
      - "no such prop with name 'id' found in class"
      - "no such prop with name '_id' found in class"
      - "no such prop with name '_additional' found in class"
    in: text
    proves: The request was refused, and no collection can have a property with this name.
    source: a live server, 1.32.5
    examples:
      match:
        - "ERROR import failed: no such prop with name 'id' found in class 'Note' in the schema."
      no-match:
        - "ERROR import failed: no such prop with name 'note_id' found in class 'Note' in the schema."

  - id: weaviate/request/text-too-long
    title: A text is longer than the embedding model accepts
    severity: warning
    match:
      - 'update vector: {}maximum context length'
      - 'update vector: {}input length exceeds'
      - 'text too long for vectorization'
    in: text
    proves: The object got no vector, and was not stored.
    also:
      - weaviate/module/provider-refused
      - weaviate/api/request-failed
    source: a live server, 1.39.0; weaviate/weaviate usecases/modulecomponents/batch
    examples:
      match:
        - "ERROR update vector: connection to: OpenAI API failed with status: 400 error: This model's maximum context length is 8192 tokens"
        - 'ERROR update vector: the input length exceeds the context length'
        - 'ERROR batch failed: text too long for vectorization'
      no-match:
        - "ERROR chat failed: This model's maximum context length is 8192 tokens"

  - id: weaviate/request/disk-read-only
    title: A write was refused because the disk is nearly full
    severity: error
    match: 'store is read-only due to: disk usage too high'
    in: text
    proves: Disk usage has made a shard read-only.
    also:
      - weaviate/shard/write-refused-read-only
      - weaviate/api/request-failed
    source: a live server, 1.27.27
    examples:
      match:
        - 'ERROR import failed: store is read-only due to: disk usage too high. Set to read-only at 91.20%'
      no-match:
        - 'ERROR import failed: store is read-only due to: memory usage too high'

  - id: weaviate/request/provider-not-resolved
    title: The host of a module's endpoint does not resolve
    severity: warning
    match:
      - 'send POST request: Post {}dial tcp: lookup {host:host} '
      - 'send POST request: Post {}dial tcp: lookup {host:host}: '
    in: text
    proves: The node, not the client, could not resolve the host that the module calls.
    also:
      - app/unresolved
      - weaviate/module/vectorize-failed
    source: weaviate/weaviate usecases/modulecomponents/clients @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: send POST request: Post \"http://ollama:11434/api/embed\": dial tcp: lookup ollama on 127.0.0.11:53: no such host"}]}'
        - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: send POST request: Post \"http://ollama:11434/api/embed\": dial tcp: lookup ollama: i/o timeout"}]}'
      no-match:
        - 'ERROR Post "http://weaviate:8080/v1/objects": dial tcp: lookup weaviate: no such host'

  - id: weaviate/request/provider-path-unknown
    title: A module's provider cannot find the path or the model
    severity: warning
    match:
      - 'connection to{} failed with status: 404'
      - 'connection to{} API failed with status 404'
    in: text
    proves: A server responds at the endpoint, but not for this path, deployment or model.
    also:
      - weaviate/module/provider-refused
    source: weaviate/weaviate usecases/modulecomponents/clients @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: connection to: OpenAI API failed with status: 404"}]}'
      no-match:
        - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: connection to: OpenAI API failed with status: 500"}]}'

  - id: weaviate/request/provider-error
    title: A module's provider answers with a server error
    severity: warning
    match:
      - 'connection to{} failed with status: 50'
      - 'connection to{} API failed with status 50'
    in: text
    proves: The provider itself failed; Weaviate only passes its answer on.
    also:
      - weaviate/module/provider-refused
    source: weaviate/weaviate usecases/modulecomponents/clients @v1.39.0
    examples:
      match:
        - 'ERROR update vector: connection to: OpenAI API failed with status: 500 error: The server had an error'
      no-match:
        - 'ERROR update vector: connection to: OpenAI API failed with status: 429 error: slow down'

  - id: weaviate/request/provider-rate-limit
    title: A module's provider is rate-limiting requests
    severity: warning
    match:
      - 'connection to{} failed with status: 429'
      - 'connection to{} API failed with status 429'
    in: text
    proves: The rate limit or the quota of the account is reached.
    also:
      - weaviate/module/provider-refused
    source: weaviate/weaviate usecases/modulecomponents/clients @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: connection to: OpenAI API failed with status: 429 error: You exceeded your current quota"}]}'
      no-match:
        - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: connection to: OpenAI API failed with status: 500"}]}'

  - id: weaviate/request/provider-refuses
    title: Nothing listens at a module's endpoint
    severity: warning
    match:
      - 'send POST request: Post {}dial tcp {address:word} connect: connection refused'
    in: text
    proves: The node, not the client, could not connect to the service that the module calls.
    also:
      - app/refused
      - weaviate/module/vectorize-failed
    source: weaviate/weaviate usecases/modulecomponents/clients @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: send POST request: Post \"http://localhost:11434/api/embed\": dial tcp [::1]:11434: connect: connection refused"}]}'
      no-match:
        - 'ERROR Post "http://weaviate:8080/v1/objects": dial tcp 172.20.0.2:8080: connect: connection refused'

  - id: weaviate/request/provider-timeout
    title: A module's request to its provider timed out
    severity: warning
    match:
      - 'send POST request: Post {}Client.Timeout exceeded'
    in: text
    proves: The provider did not respond within MODULES_CLIENT_TIMEOUT.
    also:
      - app/slow-peer
      - weaviate/module/vectorize-failed
    source: weaviate/weaviate usecases/config/environment.go @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: send POST request: Post \"http://localhost:11434/api/embed\": context deadline exceeded (Client.Timeout exceeded while awaiting headers)"}]}'
      no-match:
        - 'ERROR Post "http://weaviate:8080/v1/objects": context deadline exceeded (Client.Timeout exceeded while awaiting headers)'

  - id: weaviate/request/provider-unauthorized
    title: A module's provider refuses the API key
    severity: warning
    match:
      - 'connection to{} failed with status: 401'
      - 'connection to{} failed with status: 403'
      - 'connection to{} API failed with status 401'
      - 'connection to{} API failed with status 403'
    in: text
    proves: The provider got a key and did not accept it.
    also:
      - weaviate/client/query-failed
      - weaviate/module/provider-refused
    source: weaviate/weaviate usecases/modulecomponents/clients @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: connection to: OpenAI API failed with status: 401 error: Incorrect API key provided"}]}'
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message connection to Cohere API failed with status 401: invalid api token.'
      no-match:
        - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: connection to: OpenAI API failed with status: 500"}]}'

  - id: weaviate/request/query-maximum
    title: A query asks for more results than QUERY_MAXIMUM_RESULTS
    severity: warning
    match:
      - 'query maximum results exceeded: the total limit calculated from the provided offset ''{offset:int}'' and limit ''{limit:int}'''
      - 'query maximum results exceeded'
      - 'limit must not exceed QUERY_MAXIMUM_RESULTS'
    in: text
    proves: Offset plus limit is above the maximum, and the query was refused.
    also:
      - weaviate/client/query-failed
    source: weaviate/weaviate adapters/repos/db/search.go @v1.39.0
    examples:
      match:
        - 'ERROR query: explorer: list class: search: invalid pagination params: query maximum results exceeded'
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message query maximum results exceeded: the total limit calculated from the provided offset ''30000'' and limit ''100'' exceeds the configured value.'
      no-match:
        - 'INFO query returned 10000 results'

  - id: weaviate/request/reference-depth
    title: A query follows more references than allowed
    severity: warning
    match:
      - 'nested references depth exceeds QUERY_CROSS_REFERENCE_DEPTH_LIMIT'
    in: text
    proves: The query was refused.
    also:
      - weaviate/client/query-failed
    source: weaviate/weaviate usecases/traverser @v1.39.0
    examples:
      match:
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message nested references depth exceeds QUERY_CROSS_REFERENCE_DEPTH_LIMIT (5).'
      no-match:
        - 'INFO QUERY_CROSS_REFERENCE_DEPTH_LIMIT=5'

  - id: weaviate/request/replica-movement-off
    title: A client tries to move or list replicas, but replica movement is not enabled
    severity: warning
    match:
      - '/v1/replication/{} 501 Not Implemented'
      - '/v1/replication/{:word} 501 '
      - '/v1/replication/{} 501:'
      - '/v1/replication/{} 501,'
      - '/v1/replication/{} 501$'
      - ' 501 {}Not Implemented{}/v1/replication/'
      - '/replication/{:word}][501]'
      - 'replica{}! Unexpected status code: 501'
      - 'sharding state{}! Unexpected status code: 501'
    unless: ' 200 '
    in: text
    proves: The request was refused; the status 501 has no body.
    source: live servers, 1.32.27 to 1.39.0, for path and status; the clients' wordings are assumed
    examples:
      match:
        - 'ERROR POST http://db:8080/v1/replication/replicate answered 501: '
        - 'HTTPError: 501 Server Error: Not Implemented for url: http://db:8080/v1/replication/replicate'
      no-match:
        - 'INFO GET /v1/replication/sharding-state?collection=Docs 200 in 501 ms'

  - id: weaviate/request/restore-collection-exists
    title: A restore failed because the collection exists
    severity: warning
    match:
      - 'restore class{}class name {collection:word} already exists'
      - 'cannot restore class {collection:word} already exists'
    in: text
    proves: A restore never overwrites a collection; the existing one is unchanged.
    source: weaviate/weaviate cluster/schema/manager.go @v1.39.0
    examples:
      match:
        - 'ERROR restore failed: could not restore classes: ["Note": error when trying to restore class: class name Note already exists]'
      no-match:
        - 'INFO backup restored successfully'

  - id: weaviate/request/target-vector-required
    title: A request does not say which named vector it means
    severity: warning
    match:
      - 'has multiple vectors, but no target vectors were provided'
      - 'please specify target vector name'
      - 'vectors found, specify target vector'
      - 'but received a single vector'
    in: text
    proves: The collection has named vectors, and the request names none.
    also:
      - weaviate/client/query-failed
    source: weaviate/weaviate usecases/traverser @v1.39.0
    examples:
      match:
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message class Note has multiple vectors, but no target vectors were provided.'
      no-match:
        - 'INFO target vector: default'

  - id: weaviate/request/tenant-inactive
    title: A request names a tenant that is not active
    severity: warning
    match:
      - 'eaviate{}tenant not active'
      - 'status code: {:int}, error: {}:[{}message{}tenant not active'
      - '/v1/{}tenant not active'
      - 'explorer: {}tenant not active'
      - 'protocol GRPC{}tenant not active'
      - 'with response body{}tenant not active'
    in: text
    proves: The data of the tenant exists, and is not loaded.
    also:
      - weaviate/client/query-failed
      - weaviate/tenants/not-active
    source: weaviate/weaviate entities/errors @v1.39.0
    examples:
      match:
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message tenant not active: ''acme''.'
      no-match:
        - 'ERROR login: tenant not active: ''acme'''

  - id: weaviate/request/tenant-mismatch
    title: A request does not match its collection's multi-tenancy setting
    severity: warning
    match:
      - 'has multi-tenancy enabled, but request was without tenant'
      - 'has multi-tenancy disabled, but request was with tenant'
    in: text
    # The node logs this by itself when the shards of a collection with tenants are listed.
    unless: 'get read replicas location'
    proves: The request was refused.
    also:
      - weaviate/client/query-failed
      - weaviate/tenants/missing-in-request
    source: weaviate/weaviate adapters/repos/db/multitenancy @v1.39.0
    examples:
      match:
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message class Note has multi-tenancy enabled, but request was without tenant.'
      no-match:
        - '{"error":"class Note has multi-tenancy enabled, but request was without tenant","level":"error","msg":"get read replicas location"}'

  - id: weaviate/request/tenant-unknown
    title: A request names a tenant that does not exist
    severity: warning
    match:
      - 'eaviate{}tenant not found'
      - 'status code: {:int}, error: {}:[{}message{}tenant not found'
      - '/v1/{}tenant not found'
      - 'explorer: {}tenant not found'
      - 'protocol GRPC{}tenant not found'
      - 'with response body{}tenant not found'
    in: text
    proves: The collection has no tenant of this name.
    source: weaviate/weaviate entities/errors @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/objects: status code: 422, error: {"error":[{"message":"tenant not found: \"acme\""}]}'
      no-match:
        - 'ERROR login: tenant not found: "acme"'

  - id: weaviate/request/tokenizer-off
    title: A property uses a tokenizer that is not enabled
    severity: warning
    match:
      - 'tokenizer is not enabled; set {}ENABLE_TOKENIZER_{tokenizer:word} to'
    in: text
    proves: The collection was not created.
    source: weaviate/weaviate usecases/schema @v1.39.0
    examples:
      match:
        - 'ERROR POST /v1/schema: status code: 422, error: {"error":[{"message":"the GSE tokenizer is not enabled; set ''ENABLE_TOKENIZER_GSE'' to ''true'' to enable"}]}'
      no-match:
        - 'INFO ENABLE_TOKENIZER_GSE=true'

  - id: weaviate/request/too-many-queries
    title: More queries run at once than MAXIMUM_CONCURRENT_GET_REQUESTS
    severity: warning
    match:
      - 'eaviate{}429 Too many requests'
      - '/v1/graphql{}429 Too many requests'
      - 'protocol GRPC{}429 Too many requests'
    in: text
    unless:
      - 'failed with status: 429'
    proves: The node refused the query without running it.
    also:
      - weaviate/client/query-failed
    source: weaviate/weaviate entities/errors @v1.39.0
    examples:
      match:
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message 429 Too many requests.'
      no-match:
        - 'ERROR GET https://example.org/feed: 429 Too many requests'

  - id: weaviate/request/vector-unknown
    title: A request names a vector that the collection does not have
    severity: warning
    match:
      - 'target vector not found: {vector:word}'
      - 'does not have named vector {vector:word} configured'
      - 'does not have configuration for vector {vector:word}'
      - 'index for target vector {vector:word} not found'
      - 'vector config not found for target vector'
      - 'is configured without multiple named vectors, but received named vectors'
    in: text
    proves: The client expects other named vectors than the collection was created with.
    also:
      - weaviate/client/query-failed
    source: weaviate/weaviate usecases/traverser @v1.39.0
    examples:
      match:
        - 'ERROR explorer: get class: vector search: index queue: target vector not found: "default"'
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message class Note does not have named vector title configured. Available named vectors map[].'
      no-match:
        - 'INFO target vector: default'
