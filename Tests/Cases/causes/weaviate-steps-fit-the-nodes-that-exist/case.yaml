# Nodes that all run are not told to start.
- run: logtriage ./all-run
  output:
    has: weaviate/advertise-address
    lacks: Start all nodes
- run: logtriage ./one-is-missing
  output:
    has: weaviate/raft-expect-unmet
# A single node has no peer with a copy of the schema.
- run: logtriage ./alone.log
  output:
    has: [weaviate/raft-store-corrupt, No other node]
    lacks: Start the other nodes
- run: logtriage ./member.log
  output:
    has: Start the other nodes
