title: A query exceeds a configured limit
explanation: >-
  QUERY_CROSS_REFERENCE_DEPTH_LIMIT limits how many references a query follows.
  MAXIMUM_CONCURRENT_GET_REQUESTS limits how many queries run at once.
class: limit-reached
applies-to: weaviate
evidence:
  - {finding: weaviate/request/reference-depth, decisive: true}
  - {finding: weaviate/request/too-many-queries, decisive: true}
  - {finding: compose/weaviate/for-error/query-limit, counts: 2}
requires:
  - weaviate/request/reference-depth
  - weaviate/request/too-many-queries
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Raise the limit
  apply-fixes-of:
    - compose/weaviate/for-error/query-limit
  steps:
    - do: Raise the limit
      set: {}
      otherwise:
        - do: >-
            Raise QUERY_CROSS_REFERENCE_DEPTH_LIMIT or MAXIMUM_CONCURRENT_GET_REQUESTS on Weaviate,
            whichever the error is about
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/query-limit
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
