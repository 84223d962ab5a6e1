# A rule is listed by its words, shown by its id, and suggested for a part of its id.
- run: logtriage patterns list raft leader elected
  output:
    has: weaviate/raft/leader-elected
    lacks: gossip
- run: logtriage patterns show weaviate/raft/leader-elected
  output:
    begins: "title     "
    has: "\nmatch     "
- run: logtriage patterns show leader-elected
  status: 2
  errors:
    has: weaviate/raft/leader-elected
