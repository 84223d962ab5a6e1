product: weaviate
rules:
  - id: weaviate/module/api-key-missing
    title: The API key for a module's provider is missing
    severity: error
    match:
      - 'neither in request header: {header:word} nor in the environment variable under {variable:word}'
      - 'key found neither in request header: {header:word} nor in environment variable under {variable:word}'
    proves: Neither the request nor the node gives a key for the provider.
    proves-not: That the provider would accept it.
    also:
      - weaviate/client/query-failed
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/modulecomponents/clients
    examples:
      match:
        - '{"action":"requests_total","error":"API Key: no api key found neither in request header: X-Openai-Api-Key nor in environment variable under OPENAI_APIKEY","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message no api key found for Anthropic neither in request header: X-Anthropic-Api-Key nor in the environment variable under ANTHROPIC_APIKEY.'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/batch-panic
    title: A batch was lost in a vectorizer
    severity: error
    match: 'batch vectorizer worker recovered from panic: {reason:rest}'
    proves: One batch was not vectorised; the node continued.
    proves-not: Whose fault it is.
    check: Read the reason in the line and in the client's response. Send the failed objects again once it is resolved.
    source: weaviate/weaviate usecases/modulecomponents/batch/batch.go @v1.39.0
    examples:
      match:
        - '{"level":"error","msg":"batch vectorizer worker recovered from panic: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/class-unparsable
    title: A collection could not be read by a node
    severity: warning
    match: 'parsing class error'
    proves: An entry of the schema could not be understood by this node, usually for a missing module or another version.
    proves-not: That the entry is lost.
    check: >-
      Look in the line for the collection or property that is refused, and check that ENABLE_MODULES has its modules.
    source: weaviate/weaviate usecases/schema/get_class.go @v1.32.5
    examples:
      match:
        - '{"error":"x","level":"warning","msg":"parsing class error","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/contextionary-waiting
    title: The contextionary does not answer
    severity: warning
    match: 'could not connect to contextionary at startup, trying again in 1 sec'
    proves: The node waits for its text2vec-contextionary service.
    proves-not: That it never answers.
    check: Check that the contextionary service runs, and that CONTEXTIONARY_URL has its name and port.
    source: weaviate/weaviate modules/text2vec-contextionary/client/contextionary.go
    examples:
      match:
        - '{"action":"startup_check_contextionary","level":"warning","msg":"could not connect to contextionary at startup, trying again in 1 sec","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/init-failed
    title: A module could not be started and the node exited
    severity: error
    match:
      - 'init module {index:int} ("{module}"): {reason:rest}'
      - 'modules didn''t initialize'
    where:
      action: '^startup$'
    identifies: true
    proves: The process exited because this module failed at startup.
    proves-not: Which setting is at fault, beyond the text.
    also:
      - weaviate/module/never-ready
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go
    examples:
      match:
        - '{"action":"startup","level":"fatal","msg":"modules didn''t initialize: init module 2 (\"text2vec-transformers\"): init remote vectorizer: init context expired before remote was ready: send check ready request: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"init module 2 (\"text2vec-transformers\"): init remote vectorizer: init context expired before remote was ready","level":"fatal","msg":"modules didn''t initialize","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"transformer_remote_wait_for_startup","level":"warning","msg":"transformer remote inference service not ready","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/load-failed
    title: The modules could not be registered and the node exited
    severity: error
    match: 'modules didn''t load'
    identifies: true
    proves: The process exited because it could not load the modules in ENABLE_MODULES.
    proves-not: Which entry is at fault, beyond the text.
    fix: Correct the name in ENABLE_MODULES, or set the variable that the module asks for in the error.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go
    examples:
      match:
        - '{"action":"startup","error":"x","level":"fatal","msg":"modules didn''t load","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","level":"debug","msg":"completed registering modules","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/missing
    title: A collection or setting names a module that is not enabled
    severity: error
    match:
      - 'no module with name "{module}" present'
      - 'module with name {module:word} doesn''t exist'
    proves: This node does not have the module in ENABLE_MODULES.
    proves-not: Whether other nodes have it.
    also:
      - weaviate/startup/config-invalid
    fix: Add {module} to ENABLE_MODULES on every node, or correct that name where it is used.
    source: weaviate/weaviate usecases/modules/vectorizer.go
    examples:
      match:
        - '{"action":"startup","level":"fatal","msg":"invalid config: default vectorizer module: no module with name \"text2vec-openai\" present","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/never-ready
    title: An inference service did not become ready in time
    severity: error
    match: 'init context expired before remote was ready'
    proves: The service behind a module did not answer for two minutes, and the process exited.
    proves-not: Whether the service is down, slow or under another name.
    also:
      - weaviate/module/init-failed
    check: >-
      Check that the module's inference service runs and is ready, and that its address in the settings has the
      service's name and inner port.
    source: weaviate/weaviate modules/*/clients/startup.go
    examples:
      match:
        - '{"action":"startup","level":"fatal","msg":"modules didn''t initialize: init module 2 (\"text2vec-transformers\"): init remote vectorizer: init context expired before remote was ready","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"transformer_remote_wait_for_startup","level":"warning","msg":"transformer remote inference service not ready","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/no-properties
    title: A collection has nothing that its vectorizer could read
    severity: info
    match:
      - 'text2vec-contextionary: Class'
      - 'text2vec-openai: Class'
      - 'text2vec-transformers: Class'
    proves: Its objects get the same vector from the name of the collection.
    proves-not: A fault.
    source: weaviate/weaviate modules/text2vec-transformers/config.go @v1.30.0
    examples:
      match:
        - '{"level":"warning","msg":"text2vec-contextionary: Class","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"text2vec-openai: Class","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"text2vec-transformers: Class","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/not-ready
    title: An inference service of a module does not answer
    severity: warning
    match:
      - 'remote inference service not ready'
      - 'transformer remote inference service not ready'
      - ' service not ready'
    where:
      action: '^{module}_remote_wait_for_startup$'
    identifies: true
    proves: The node waits at startup because the service behind this module did not report ready.
    proves-not: 'That it never will: large models take minutes to load.'
    source: weaviate/weaviate modules/*/clients/startup.go; recording vectorizer-unreachable@1.32.5
    examples:
      match:
        - '{"action":"transformer_remote_wait_for_startup","error":"send check ready request: Get \"http://t2v-transformers:8080/.well-known/ready\": dial tcp: lookup t2v-transformers on 127.0.0.11:53: no such host","level":"warning","msg":"transformer remote inference service not ready","time":"2026-11-23T00:11:48Z"}'
      no-match:
        - '{"action":"startup","level":"fatal","msg":"modules didn''t initialize: init module 3 (\"text2vec-transformers\"): init remote vectorizer: init context expired before remote was ready","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/ollama-failed
    title: Ollama did not answer a module
    severity: warning
    match: 'connection to Ollama API failed with {reason:rest}'
    proves: The Ollama endpoint refused, failed or could not be reached.
    proves-not: Whether the model or the address is at fault.
    also:
      - weaviate/request/provider-path-unknown
      - weaviate/api/request-failed
    check: >-
      Check that the collection's apiEndpoint reaches Ollama from inside the container, and that Ollama has the model.
    source: weaviate/weaviate modules/generative-ollama/clients/ollama.go @v1.32.5
    examples:
      match:
        - '{"action":"requests_total","error":"connection to Ollama API failed with status: 404 error: model not found","level":"error","msg":"unexpected error","query_type":"get","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/provider-refused
    title: A provider answered a module with an error
    severity: warning
    match:
      - 'connection to: {provider} API failed with status: {status:int} error: {reason:rest}'
      - 'connection to: {provider} API failed with status: {status:int}'
      - 'connection to: {endpoint:word} failed with status: {status:int}'
    proves: 'The provider refused or failed (401: key, 404: model, 429: limit).'
    proves-not: That it lasts.
    also:
      - weaviate/request/provider-rate-limit
      - weaviate/api/request-failed
    check: 'Read the status in the line: 401 means a wrong API key, 404 a wrong model, and 429 the provider''s limit.'
    source: weaviate/weaviate usecases/modulecomponents/clients
    examples:
      match:
        - '{"action":"requests_total","error":"connection to: OpenAI API failed with status: 429 error: Rate limit reached","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/rate-limit-unknown
    title: A provider does not report its rate limits
    severity: neutral
    match: 'rate limit headers are missing or invalid, going to keep using the old values'
    proves: Weaviate paces its requests by the last known values.
    proves-not: A fault.
    source: weaviate/weaviate usecases/modulecomponents/clients/openai/openai.go
    examples:
      match:
        - '{"level":"warning","msg":"rate limit headers are missing or invalid, going to keep using the old values","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/variable-missing
    title: A module lacks the address of its service
    severity: error
    match:
      - 'required variable {variable:word} is not set'
      - 'required variable {variable:word} not set'
    services: [weaviate]
    proves: The module is enabled and this variable is not set.
    proves-not: What its value should be.
    also:
      - weaviate/module/init-failed
    source: weaviate/weaviate modules/*/module.go
    examples:
      match:
        - '{"action":"startup","level":"fatal","msg":"modules didn''t initialize: init module 2 (\"text2vec-transformers\"): init vectorizer: required variable TRANSFORMERS_INFERENCE_API is not set","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/vector-spaces
    title: Several vectorizers are present
    severity: neutral
    match: 'Multiple vector spaces are present, GraphQL Explore and REST API list objects endpoint'
    identifies: true
    proves: Two API features are off because vectors of several modules cannot be compared.
    proves-not: A fault.
    source: weaviate/weaviate usecases/modules/modules.go; every recording from 1.36.0 on
    examples:
      match:
        - '{"level":"warning","msg":"Multiple vector spaces are present, GraphQL Explore and REST API list objects endpoint module include params has been disabled as a result.","time":"2026-11-23T00:47:34Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/vectorize-failed
    title: A text could not be turned into a vector
    severity: warning
    match:
      - 'remote client vectorize: {reason:rest}'
      - 'send POST request: {reason:rest}'
    services: [weaviate]
    proves: The inference service did not do its work for a request.
    proves-not: 'Whether it is down, busy or refuses the request: see the message.'
    also:
      - weaviate/request/provider-not-resolved
      - weaviate/api/request-failed
    check: >-
      Check that the module's inference service runs and is ready, and that its address in the settings has the
      service's name and inner port.
    source: weaviate/weaviate modules/*/vectorizer/*.go
    examples:
      match:
        - '{"action":"requests_total","api":"graphql","error":"vectorize params: remote client vectorize: send POST request: Post \"http://t2v-transformers:8080/vectors\": dial tcp: lookup t2v-transformers on 127.0.0.11:53: no such host","level":"error","msg":"unexpected error","query_type":"get","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"transformer_remote_wait_for_startup","level":"warning","msg":"transformer remote inference service not ready","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/module/vectorizer-not-configured
    title: A text search was run on a collection without a vectorizer
    severity: warning
    match: 'Make sure a vectorizer module is configured for this'
    in: text
    proves: The collection has no module that could turn the text into a vector.
    proves-not: A fault of the server.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/modules/modules.go
    examples:
      match:
        - '{"action":"requests_total","error":"could not vectorize input for collection Docs with search-type nearText. Make sure a vectorizer module is configured for this collection","level":"error","msg":"unexpected error","query_type":"get","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
