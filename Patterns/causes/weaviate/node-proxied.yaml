title: The node's internal requests go to a proxy
explanation: >-
  NO_PROXY lacks the container network, so HTTPS_PROXY intercepts the gRPC call by which a node joins
  its cluster. Even a single node makes that call to its own IP address, and elects no leader
  without it. HTTP_PROXY intercepts the calls to inference services in the same way.
class: refused-by-policy
applies-to: weaviate
evidence:
  - weaviate/api/no-leader
  - weaviate/api/request-without-leader
  - weaviate/raft/leader-not-found
  - weaviate/module/not-ready
  - {finding: compose/weaviate/node-proxied, decisive: true}
requires:
  - [compose/weaviate/node-proxied]
  - [weaviate/api/no-leader, weaviate/api/request-without-leader, weaviate/raft/leader-not-found, weaviate/module/not-ready]
refuted-by:
  - finding: weaviate/api/whole
    because: the nodes are ready and have a leader
  - finding: weaviate/api/configuration-of-other-names
    because: the stored voters have other names
  - finding: weaviate/api/leader-lost
    because: the nodes had a leader before
leads-to:
  - weaviate/raft-expect-unmet
  - weaviate/raft-bootstrap-timeout
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/raft/*
  - weaviate/api/*
remedy:
  title: Add the container network to NO_PROXY of Weaviate
  apply-fixes-of:
    - compose/weaviate/node-proxied
  steps:
    - do: Add the container network to NO_PROXY of Weaviate
      set: {}
      otherwise:
        - do: >-
            Add the subnet of the container network and the inference services to NO_PROXY of
            Weaviate
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/node-proxied
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
