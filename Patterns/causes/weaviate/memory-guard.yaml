title: The heap is near GOMEMLIMIT, so writes fail
explanation: >-
  The node checks each write against GOMEMLIMIT, not against the container's limit, and stays ready.
  GOMEMLIMIT should be about 80 % of the container's limit. Refused objects must be sent again.
class: out-of-memory
applies-to: weaviate
evidence:
  - {finding: weaviate/memory/batch-refused, decisive: true}
  - {finding: weaviate/memory/object-refused, decisive: true}
  - {finding: weaviate/memory/shard-refused, decisive: true}
  - {finding: weaviate/memory/import-paused, decisive: true}
  - {finding: weaviate/request/not-enough-memory, decisive: true}
  - {finding: compose/weaviate/for-error/heap-limit, counts: 2}
requires:
  - weaviate/memory/batch-refused
  - weaviate/memory/object-refused
  - weaviate/memory/shard-refused
  - weaviate/memory/import-paused
  - weaviate/request/not-enough-memory
refuted-by:
  - finding: weaviate/memory/mappings-exhausted
    because: the node lacks memory mappings, not memory
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/memory/*
afterwards: Objects that were rejected during the fault are not stored. Import them again.
remedy:
  title: Give Weaviate a larger heap
  danger: Check that the host has this much free memory. If not, compress the vectors instead.
  apply-fixes-of:
    - compose/weaviate/for-error/heap-limit
  steps:
    - do: Give Weaviate a larger heap
      set: {}
      otherwise:
        - do: Raise GOMEMLIMIT, and the container's memory limit with it
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/heap-limit
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
