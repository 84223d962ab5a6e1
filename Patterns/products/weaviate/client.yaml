product: weaviate
rules:
  - id: weaviate/client/closed
    title: A client was used after it had been closed
    severity: warning
    match: 'The `WeaviateClient` is closed. Run `client.connect()` to (re)connect!'
    in: text
    proves: The program closed its client before this request.
    proves-not: A fault of the server.
    fix: Keep the client open until its last request, or call connect() again.
    source: weaviate/weaviate-python-client weaviate/exceptions.py, weaviate/connect/v4.py; weaviate/typescript-client src/errors.ts
    examples:
      match:
        - 'weaviate.exceptions.WeaviateClosedClientError: The `WeaviateClient` is closed. Run `client.connect()` to (re)connect!'
      no-match:
        - 'INFO:     Application startup complete.'

  - id: weaviate/client/connection-failed
    title: A client could not connect to Weaviate
    severity: warning
    match:
      - 'Connection to Weaviate failed. Details: {reason:rest}'
      - 'Could not connect to Weaviate:{reason:rest}'
      - 'Weaviate startup failed with message: {reason:rest}'
    in: text
    proves: At this moment this client got no answer from the address that it was given.
    proves-not: 'That Weaviate is down: the address may be wrong, or the client may have started first.'
    source: weaviate/weaviate-python-client weaviate/exceptions.py, weaviate/connect/v4.py; weaviate/typescript-client src/errors.ts
    examples:
      match:
        - 'weaviate.exceptions.WeaviateConnectionError: Connection to Weaviate failed. Details: [Errno 111] Connection refused'
        - 'weaviate.exceptions.WeaviateStartUpError: Could not connect to Weaviate:Connection to Weaviate failed. Details: [Errno -2] Name or service not known.'
        - 'WeaviateStartUpError: Weaviate startup failed with message: fetch failed'
      no-match:
        - 'INFO:     Application startup complete.'

  - id: weaviate/client/gave-up-waiting
    title: A client gave up waiting for Weaviate to start
    severity: warning
    match: 'Weaviate did not start up in {seconds:int} seconds. Either the Weaviate URL {url:word} is wrong'
    in: text
    proves: Within this time Weaviate at this address was not ready.
    proves-not: Whether the address is wrong or Weaviate was slow or without a leader.
    source: weaviate/weaviate-python-client weaviate/exceptions.py, weaviate/connect/v4.py; weaviate/typescript-client src/errors.ts
    examples:
      match:
        - 'weaviate.exceptions.WeaviateStartUpError: Weaviate did not start up in 5 seconds. Either the Weaviate URL http://weaviate:8080 is wrong or Weaviate did not start up in the interval given in ''startup_period''.'
      no-match:
        - 'INFO:     Application startup complete.'

  - id: weaviate/client/grpc-unavailable
    title: A client did not reach the gRPC port of Weaviate
    severity: warning
    match:
      - 'the gRPC health check against Weaviate could not be completed'
      - 'that the server address and port ({address}) are correct'
    in: text
    proves: REST answered this client, or was not asked, and the gRPC port did not answer.
    proves-not: 'That Weaviate is down: the port may not be published or be another one.'
    source: weaviate/weaviate-python-client weaviate/exceptions.py, weaviate/connect/v4.py; weaviate/typescript-client src/errors.ts
    examples:
      match:
        - 'Unfortunately, the gRPC health check against Weaviate could not be completed.'
        - '    - Please check that the server address and port (weaviate:50051) are correct.'
      no-match:
        - 'INFO:     Application startup complete.'

  - id: weaviate/client/insert-all-failed
    title: None of a client's objects were stored
    severity: warning
    match:
      - 'Every object failed during insertion'
      - 'Failed to send all objects in a batch of {objects:int}'
    in: text
    proves: All objects of one request were refused; the message says why.
    proves-not: 'A fault of the server: the objects may not match the collection.'
    check: Read the reason in the line and in the client's response. Send the failed objects again once it is resolved.
    source: weaviate/weaviate-python-client weaviate/exceptions.py, weaviate/connect/v4.py; weaviate/typescript-client src/errors.ts
    examples:
      match:
        - 'weaviate.exceptions.WeaviateInsertManyAllFailedError: Every object failed during insertion. Here is the set of all errors: vector lengths do not match'
      no-match:
        - 'INFO:     Application startup complete.'

  - id: weaviate/client/insert-some-failed
    title: Some of a client's objects were not stored
    severity: warning
    match:
      - 'Failed to send {failed:int} objects in a batch of {objects:int}'
      - 'Failed to send {failed:int} in a batch of {objects:int}'
      - 'Failed to send {failed:int} references in a batch of {objects:int}'
    in: text
    proves: Some objects of one request were refused.
    proves-not: 'Why: the client holds the messages.'
    check: Read the reason in the line and in the client's response. Send the failed objects again once it is resolved.
    source: weaviate/weaviate-python-client weaviate/exceptions.py, weaviate/connect/v4.py; weaviate/typescript-client src/errors.ts
    examples:
      match:
        - '{"message": "Failed to send 3 objects in a batch of 20. Please inspect client.batch.failed_objects or collection.batch.failed_objects for the failed objects."}'
      no-match:
        - 'INFO:     Application startup complete.'

  - id: weaviate/client/no-leader
    title: Weaviate told a client that there is no RAFT leader
    severity: error
    match:
      - 'nexpected status code: {status:int}, with response body: {}leader not found'
      - 'failed with status code: {status:int} and message: {}leader not found'
      - 'failed with message {}leader not found'
    in: text
    proves: The node that this client asked knew no RAFT leader at this moment.
    proves-not: How long that lasted.
    also:
      - weaviate/client/status-unexpected
    check: Run `logtriage cluster` to see whether there is a leader, and which nodes do not answer.
    source: weaviate/weaviate-python-client weaviate/exceptions.py, weaviate/connect/v4.py; weaviate/typescript-client src/errors.ts
    examples:
      match:
        - 'weaviate.exceptions.UnexpectedStatusCodeError: Collection may not have been created properly.! Unexpected status code: 422, with response body: {''error'': [{''message'': ''leader not found''}]}.'
      no-match:
        - 'INFO:     Application startup complete.'

  - id: weaviate/client/query-failed
    title: A client query failed
    severity: warning
    match:
      - 'Query call with protocol {protocol:word} failed with message: {reason:rest}'
      - 'Query call with protocol {protocol} failed with message {reason:rest}'
    in: text
    proves: Weaviate refused this query or did not respond; the message has the details.
    proves-not: That Weaviate is down for others.
    check: Read the reason in the line, and the node's log at the same time.
    source: weaviate/weaviate-python-client weaviate/exceptions.py, weaviate/connect/v4.py; weaviate/typescript-client src/errors.ts
    examples:
      match:
        - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message explorer: get class: vector search: object vector search at index docs: shard docs_a: vector lengths don''t match.'
        - 'WeaviateQueryError: Query call with protocol gRPC failed with message: /weaviate.v1.Weaviate/Search UNAVAILABLE: connect ECONNREFUSED'
      no-match:
        - 'INFO:     Application startup complete.'

  - id: weaviate/client/retries-exhausted
    title: A client gave up after several tries
    severity: warning
    match: 'The request to Weaviate failed after {tries:int} retries. Details: {reason:rest}'
    in: text
    proves: Weaviate did not do this request in several tries.
    proves-not: Why, beyond the text.
    check: Read the reason in the line, and the node's log at the same time.
    source: weaviate/weaviate-python-client weaviate/exceptions.py, weaviate/connect/v4.py; weaviate/typescript-client src/errors.ts
    examples:
      match:
        - 'weaviate.exceptions.WeaviateRetryError: The request to Weaviate failed after 4 retries. Details: UNAVAILABLE'
      no-match:
        - 'INFO:     Application startup complete.'

  - id: weaviate/client/status-unexpected
    title: Weaviate answered a client with an error
    severity: warning
    match:
      - '! Unexpected status code: {status:int}, with response body: {body:rest}'
      - 'The request to Weaviate failed with status code: {status:int} and message: {body:rest}'
    in: text
    proves: Weaviate answered this request with this status.
    proves-not: 'That it was the fault of the server: a status below 500 is usually one of the request.'
    also:
      - weaviate/client/no-leader
    check: Read the reason in the line, and the node's log at the same time.
    source: weaviate/weaviate-python-client weaviate/exceptions.py, weaviate/connect/v4.py; weaviate/typescript-client src/errors.ts
    examples:
      match:
        - 'weaviate.exceptions.UnexpectedStatusCodeError: Object was not added! Unexpected status code: 500, with response body: {''error'': [{''message'': ''put object: leader not found''}]}.'
        - 'WeaviateUnexpectedStatusCodeError: The request to Weaviate failed with status code: 422 and message: {"error":[{"message":"invalid object"}]}'
      no-match:
        - 'INFO:     Application startup complete.'

  - id: weaviate/client/timeout
    title: A client request to Weaviate timed out
    severity: warning
    match:
      - 'The request to Weaviate timed out while awaiting a response'
      - 'Weaviate request timed out with message: {reason:rest}'
    in: text
    proves: Weaviate did not answer within the time that this client waits.
    proves-not: Whether Weaviate is slow, waits for replicas or is stuck.
    check: >-
      Look at the node's CPU and memory with `docker stats --no-stream`. If it is not busy, send smaller requests or
      allow them more time.
    source: weaviate/weaviate-python-client weaviate/exceptions.py, weaviate/connect/v4.py; weaviate/typescript-client src/errors.ts
    examples:
      match:
        - 'weaviate.exceptions.WeaviateTimeoutError: The request to Weaviate timed out while awaiting a response. Try adjusting the timeout config for your client. Details: '
        - 'WeaviateRequestTimeoutError: Weaviate request timed out with message: timeout after 30s'
      no-match:
        - 'INFO:     Application startup complete.'

  - id: weaviate/client/version-too-old
    title: A client needs a newer Weaviate
    severity: warning
    match: 'is not supported by your connected server''s Weaviate version. The current version is {version:word}, but the feature requires at least version {minimum:word}'
    in: text
    proves: The program uses something that this version does not have.
    proves-not: A fault of the server.
    fix: Upgrade Weaviate after a backup, or use a client version that supports this server.
    source: weaviate/weaviate-python-client weaviate/exceptions.py, weaviate/connect/v4.py; weaviate/typescript-client src/errors.ts
    examples:
      match:
        - 'weaviate.exceptions.WeaviateUnsupportedFeatureError: Multi-vector is not supported by your connected server''s Weaviate version. The current version is 1.27.27, but the feature requires at least version 1.29.0.'
      no-match:
        - 'INFO:     Application startup complete.'
