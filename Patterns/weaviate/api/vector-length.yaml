title: A vector has the wrong length for its collection
severity: error
match:
  - 'new node has a vector with length {got:int}. Existing nodes have vectors with length {want:int}'
  - 'vector lengths don''t match: {got:int} vs {want:int}'
  - '{want:int} vs {got:int}: vector lengths don'
proves: A client sent a vector of a different length than those stored, and it was refused.
proves-not: A fault of the server.
also:
  - weaviate/replication/conflict
source: recording dimension-mismatch@1.32.5
examples:
  match:
    - '{"class":"Article","level":"error","msg":"conflict \"store object in LSM store: Validate vector index for 5e604951-1fa8-470e-8159-2b8dfdcd42a2: new node has a vector with length 16. Existing nodes have vectors with length 8: vector dimensions do not match the index dimensions\": \u003cnil\u003e","op":"put","shard":"mnCq8laKgqNQ","time":"2026-11-23T00:16:15Z","uuid":"5e604951-1fa8-470e-8159-2b8dfdcd42a2"}'
    - 'ERROR search failed: knn search: distance between entrypoint and query node: 384 vs 768: vector lengths don''t match'
  no-match:
    - '{"level":"error","msg":"task failed due to wrong dimensions, discarding","time":"2026-01-02T03:04:05Z"}'
