<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="logtriage" tests="4" failures="1" skipped="1" errors="0">
<testsuite name="faulty" tests="4" failures="1" skipped="1" errors="0">
<testcase classname="weaviate" name="raft-not-joined"><failure message="The nodes never joined one RAFT cluster" type="error">The nodes never joined one RAFT cluster

RAFT_JOIN and RAFT_BOOTSTRAP_EXPECT are not set, so on this version (1.32.5) every node started a one-node RAFT cluster of its own. A collection exists only on the node where it was created. Nothing is lost yet.
api/weaviate-node1/cluster-statistics.json
api/weaviate-node2/cluster-statistics.json
api/weaviate-node3/cluster-statistics.json
logs/weaviate-node1.log:58
logs/weaviate-node2.log:57
logs/weaviate-node3.log:56</failure></testcase>
<testcase classname="compose" name="restart-hides"><skipped message="restart: on-failure hides the first-start race."/></testcase>
<testcase classname="weaviate" name="async-replication-off"/>
<testcase classname="weaviate" name="network"/>
<system-out>weaviate: the three nodes are three separate clusters.</system-out>
</testsuite>
</testsuites>
