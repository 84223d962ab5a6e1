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
