title: A query pages beyond QUERY_MAXIMUM_RESULTS
explanation: >-
  Offset plus limit may not exceed QUERY_MAXIMUM_RESULTS, 10,000 by default. A higher maximum costs
  memory and only moves the limit. To read a whole collection, use the cursor (after) or the
  iterator of the client.
class: limit-reached
applies-to: weaviate
evidence:
  - {finding: weaviate/request/query-maximum, decisive: true}
  - {finding: compose/weaviate/for-error/query-maximum, counts: 2}
requires:
  - weaviate/request/query-maximum
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Raise QUERY_MAXIMUM_RESULTS
  apply-fixes-of:
    - compose/weaviate/for-error/query-maximum
  steps:
    - do: Raise QUERY_MAXIMUM_RESULTS
      set: {}
      otherwise:
        - do: Set QUERY_MAXIMUM_RESULTS on Weaviate above the largest offset plus limit
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/query-maximum
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
