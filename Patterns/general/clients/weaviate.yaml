# Errors of Weaviate's client libraries.
rules:
  - match:
      - 'AttributeError: ''WeaviateClient'' object has no attribute ''schema'''
      - 'AttributeError: ''WeaviateClient'' object has no attribute ''query'''
      - 'AttributeError: ''WeaviateClient'' object has no attribute ''data_object'''
      - 'client should be an instance of weaviate.Client'
    class: module-missing
    title: The code was written for version 3 of the Weaviate client
    meaning: Version 4 of the Python client has a different API.
    fix: >-
      Port the code to the v4 API (weaviate.connect_to_custom() and client.collections); with LangChain, use
      langchain-weaviate. Until then, pin "weaviate-client<4".
    examples:
      match:
        - 'AttributeError: ''WeaviateClient'' object has no attribute ''schema'''

  - match:
      - 'TypeError: Client.__init__() got an unexpected keyword argument ''url'''
      - 'TypeError: Client.__init__() takes 1 positional argument but'
    class: module-missing
    title: The client library does not accept this constructor call
    meaning: >-
      The installed library has a different API than the code expects. Current Weaviate clients fail this way on
      weaviate.Client().
    fix: >-
      Pin the library version that the code was written for. For Weaviate, that is "weaviate-client<4"; or port the code
      to weaviate.connect_to_custom() of v4.
    examples:
      match:
        - 'TypeError: Client.__init__() got an unexpected keyword argument ''url'''

  - match:
      - 'module ''weaviate'' has no attribute ''connect_to_'
      - 'ModuleNotFoundError: No module named ''weaviate.classes'''
    class: module-missing
    title: The code needs version 4 of the Weaviate client
    meaning: An older client is installed, or a project file named weaviate.py hides the package.
    fix: >-
      Upgrade to the current weaviate-client 4 and rebuild the image. Rename any file or folder of yours that is named
      weaviate.
    examples:
      match:
        - 'AttributeError: module ''weaviate'' has no attribute ''connect_to_local'''

  - match:
      - 'Weaviate version {} is not supported. Please use Weaviate version'
      - 'is not supported by your connected server''s Weaviate version'
    class: protocol-mismatch
    title: The Weaviate server is too old for the client
    meaning: The client, or a feature that the code uses, needs a newer Weaviate; the error says which version.
    fix: Back up the data and upgrade Weaviate one minor version at a time, or pin an older weaviate-client.
    examples:
      match:
        - 'weaviate.exceptions.WeaviateStartUpError: Weaviate version 1.19.0 is not supported. Please use Weaviate version 1.27.0 or higher.'

  - match: 'gRPC health check against Weaviate could not be completed'
    class: connection-refused
    title: The client cannot reach Weaviate's gRPC port
    meaning: The REST API answered, but the client also needs gRPC, on port 50051 by default.
    fix: >-
      From another container, set the gRPC host to the service name and the port to 50051. From the host, publish
      50051:50051. A proxy in between must forward gRPC.
    source: weaviate/weaviate-python-client weaviate/exceptions.py @0033fc81
    examples:
      match:
        - |
          weaviate.exceptions.WeaviateGRPCUnavailableError:
          Weaviate v1.32.5 makes use of a high-speed gRPC API as well as a REST API.
          Unfortunately, the gRPC health check against Weaviate could not be completed.

  - match: 'The `WeaviateClient` is closed'
    class: program-bug
    title: The Weaviate client was used after it was closed
    meaning: The code called close(), left a with block, or never connected.
    fix: >-
      Keep one client open while the application runs and close it at shutdown, or call client.connect() before the
      request.
    source: weaviate/weaviate-python-client weaviate/exceptions.py @0033fc81
    examples:
      match:
        - 'weaviate.exceptions.WeaviateClosedClientError: The `WeaviateClient` is closed. Run `client.connect()` to (re)connect!'

  - match: 'It is forbidden to insert `id` or `vector` inside properties'
    class: setting-invalid
    title: An object has a property with a reserved name
    meaning: Weaviate keeps the id and the vector outside the properties.
    fix: Rename the property, for example to source_id, or pass the values as uuid and vector of a DataObject.
    source: weaviate/weaviate-python-client weaviate/exceptions.py @0033fc81
    examples:
      match:
        - 'weaviate.exceptions.WeaviateInsertInvalidPropertyError: It is forbidden to insert `id` or `vector` inside properties: {''id'': 7}.'

  - match:
      - 'The request to Weaviate timed out while awaiting a response'
      - 'Query call with protocol GRPC {} failed with message Deadline Exceeded'
    class: peer-unreachable
    title: A request to Weaviate timed out
    meaning: Weaviate, or the model that it calls, needed longer than the client's timeout.
    fix: >-
      Send smaller batches, or increase the query and insert values of Timeout in the client's AdditionalConfig. `docker
      stats` shows whether Weaviate or the model is overloaded.
    source: weaviate/weaviate-python-client weaviate/exceptions.py @0033fc81
    examples:
      match:
        - 'weaviate.exceptions.WeaviateTimeoutError: The request to Weaviate timed out while awaiting a response.'

  - match: 'Meta endpoint! Unexpected status code: 404'
    class: setting-invalid
    title: The client's URL does not lead to Weaviate's API
    meaning: Another server answered the request for /v1/meta, or the URL has an extra path.
    fix: Use Weaviate's host and HTTP port without a path. For a hosted cluster, check that it still exists.
    examples:
      match:
        - 'weaviate.exceptions.UnexpectedStatusCodeError: Meta endpoint! Unexpected status code: 404, with response body: None.'

  # The cause weaviate/module-not-enabled has the fix.
  - match: 'Unexpected status code: 422{}no module with name "{module}" present'
    class: module-missing
    examples:
      match:
        - 'ERROR Unexpected status code: 422, with response body: no module with name "text2vec-ollama" present'

  - match:
      - 'Weaviate did not start up in {} seconds. Either the Weaviate URL'
      - 'Connection to Weaviate failed. Details: {}Connection refused'
      - 'Connection to Weaviate failed. Details: {}All connection attempts failed'
    class: connection-refused
    title: The client cannot connect to Weaviate
    meaning: Weaviate is not ready, or the address is wrong. Inside a container, localhost is the container itself.
    fix: >-
      Check that a client in a container uses Weaviate's service name and container port, not localhost. Wait for
      Weaviate with a health check on /v1/.well-known/ready and condition: service_healthy.
    source: weaviate/weaviate-python-client weaviate/exceptions.py @15e4aeb2
    examples:
      match:
        - |
          app-1  | weaviate.exceptions.WeaviateStartUpError: Weaviate did not start up in 5 seconds. Either the Weaviate URL http://localhost:8080 is wrong
          app-1 exited with code 1
        - |
          app-1  | weaviate.exceptions.WeaviateConnectionError: Connection to Weaviate failed. Details: Error: [Errno 111] Connection refused.
          app-1 exited with code 1

  - match:
      - 'Unexpected status code: {}store is read-only'
      - 'Every object failed during insertion{}store is read-only'
    unless: ['read-only due to']
    class: disk-full
    title: Weaviate refuses writes because a shard is read-only
    meaning: >-
      By default, Weaviate makes its shards read-only when the disk is 90% full. A memory threshold or a request can do
      so too.
    check: >-
      Run `df -h` in Weaviate's container. If its data disk is nearly full, free space, and then set the shards to READY
      with `logtriage cluster writable`. Otherwise Weaviate's log has the reason.
    source: weaviate/weaviate-python-client weaviate/exceptions.py @15e4aeb2
    examples:
      match:
        - |
          app-1  | UnexpectedStatusCodeError: Object was not added! Unexpected status code: 500, with response body: {'error': [{'message': 'store is read-only'}]}.
          app-1 exited with code 1

  - match: 'Unexpected status code: {}leader not found'
    class: cluster-membership
    title: Weaviate has no RAFT leader
    meaning: >-
      Weaviate is still starting, most of its nodes are down, or a node has another name than its data was written with.
    check: >-
      Wait until /v1/.well-known/ready answers. If it never does, check that all nodes run with their original
      CLUSTER_HOSTNAME, and run logtriage on Weaviate's host. Keep the volumes.
    source: weaviate/weaviate-python-client weaviate/exceptions.py @15e4aeb2
    examples:
      match:
        - |
          app-1  | UnexpectedStatusCodeError: Unexpected status code: 500, with response body: {'error': [{'message': 'leader not found'}]}.
          app-1 exited with code 1

  - match: 'gRPC incompatibility detected. Protobuf:'
    class: module-missing
    title: The installed protobuf and grpcio do not work together
    meaning: The Weaviate client checks the versions of both packages when it is imported.
    fix: Upgrade weaviate-client, grpcio and protobuf together, and rebuild the image.
    source: weaviate/weaviate-python-client weaviate/exceptions.py @15e4aeb2
    examples:
      match:
        - 'weaviate.exceptions.WeaviateProtobufIncompatibility: gRPC incompatibility detected. Protobuf: 6.30.0, gRPC: 1.60.0.'

  - match: 'ModuleNotFoundError: No module named ''weaviate'''
    class: module-missing
    title: The Weaviate client is not installed
    meaning: The module weaviate comes from the package weaviate-client.
    fix: Add weaviate-client to the requirements, and rebuild the image.
    source: https://github.com/weaviate/howto-weaviate-retrieval-plugin/issues/2
    examples:
      match:
        - 'ModuleNotFoundError: No module named ''weaviate'''
