title: A module's inference service is unreachable
explanation: >-
  Weaviate waits for the services of its modules before it starts REST and RAFT, so it does not
  respond and finally exits. The service does not exist, is not ready, or has another name or port.
class: connection-refused
applies-to: weaviate
evidence:
  - {finding: weaviate/module/not-ready, counts: 2, expected: true}
  - {finding: weaviate/module/init-failed, counts: 2}
  - {finding: compose/weaviate/module-host-unknown, counts: 2}
  - {finding: compose/weaviate/module-port-differs, counts: 2}
  - {finding: weaviate/api/unreachable, counts: 0}
  - {finding: weaviate/api/module-failed, counts: 2}
requires:
  - weaviate/module/not-ready
  - weaviate/module/init-failed
  - weaviate/api/module-failed
refuted-by:
  - finding: weaviate/api/whole
    because: all nodes are ready
over-when: [weaviate/api/whole, weaviate/logs/all-serving]
leads-to: [weaviate/raft-expect-unmet]
explains: [weaviate/module/*, weaviate/gossip/*, weaviate/raft/*, weaviate/api/node-missing]
confused-with:
  - cause: weaviate/raft-expect-unmet
    title: RAFT settings
    because: RAFT has not started yet; the nodes wait for the module first.
next-check:
  command: |-
    {compose} exec {weaviate/module/not-ready} wget -qO- -T 3 http://{weaviate/module/not-ready:host}/.well-known/ready
  why: this command shows whether the name resolves and the service answers
remedy:
  title: Correct the address of the inference service, start it, or let the nodes start without it
  danger:
    - text: >-
        Do not remove the module while a collection uses it: every write to that collection would
        fail.
  apply-fixes-of:
    - compose/weaviate/module-host-unknown
    - compose/weaviate/module-port-differs
  steps:
    - do: Correct the address of the service, or let the nodes start without it
      set: {}
      why: >-
        reads, searches and writes with your own vectors work without it; requests that need the
        model fail until the service runs
      otherwise:
        - do: >-
            Check that the module's address (such as TRANSFORMERS_INFERENCE_API) has the service's
            name and its container port, not the published port
    - do: Start everything, the inference service too
      command: '{cluster:up}'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
    - do: If the service does not exist, check in /v1/schema whether a collection uses its module
      optional: true
      why: >-
        if one does, add the service with the same model as before: vectors of another model do
        not match the stored ones. If none does, you can remove the module on every node, in one
        edit: from ENABLE_MODULES, from DEFAULT_VECTORIZER_MODULE (set it to none), and its own
        variables
source: recordings vectorizer-unreachable; weaviate/weaviate modules @v1.32.5
