title: Requests outlast the server's --write-timeout
explanation: >-
  The node closes the connection when that time is over, so the client gets EOF and no answer. With a
  vectorizer, the time of a batch grows with its size.
class: limit-reached
applies-to: weaviate
evidence:
  - {finding: weaviate/api/write-timeout, decisive: true}
requires: [weaviate/api/write-timeout]
explains: [weaviate/api/client-timeout, weaviate/client/*]
afterwards: A write that got no answer may have been stored. Send it again with the same ids.
remedy:
  title: Send smaller batches, or raise --write-timeout
  steps:
    - do: >-
        Send smaller batches or cheaper queries, or raise --write-timeout in the command of the nodes
        and recreate them
source: a live server, 1.32.5
