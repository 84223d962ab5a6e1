title: Arguments of a query exclude each other
explanation: >-
  A query takes one kind of search, and distance or certainty. A cursor takes no filter, sort or search.
class: program-bug
applies-to: weaviate
evidence:
  - {finding: weaviate/request/query-contradictory, decisive: true}
requires: [weaviate/request/query-contradictory]
explains: [weaviate/api/request-failed, weaviate/client/*]
remedy:
  title: Correct the request of the client
  steps:
    - do: >-
        Take one of the arguments that the error names out of the query
source: see the source of its signature
