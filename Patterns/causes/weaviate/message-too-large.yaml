title: A gRPC message exceeds the size limit
explanation: >-
  A batch or a result is larger than GRPC_MAX_MESSAGE_SIZE. Recent clients read the limit from the
  node when they connect, so restart them after raising it. Smaller batches need no change of the
  limit.
class: limit-reached
applies-to: weaviate
evidence:
  - {finding: app/grpc-message-too-large, decisive: true}
  - {finding: weaviate/api/grpc-message-too-large, decisive: true}
  - {finding: compose/weaviate/for-error/message-size, counts: 2}
requires:
  - [app/grpc-message-too-large, weaviate/api/grpc-message-too-large]
  - [compose/weaviate/for-error/message-size, weaviate/api/grpc-message-too-large, weaviate/client/query-failed]
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Raise GRPC_MAX_MESSAGE_SIZE
  apply-fixes-of:
    - compose/weaviate/for-error/message-size
  steps:
    - do: Raise GRPC_MAX_MESSAGE_SIZE
      set: {}
      otherwise:
        - do: Raise GRPC_MAX_MESSAGE_SIZE, in bytes, on Weaviate, or send smaller batches
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/message-size
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
