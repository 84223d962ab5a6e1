title: A module's inference service is unreachable
explanation: >-
  Weaviate waits for the services of its modules before it starts REST and RAFT, so it does not
  respond and finally exits. The service does not exist, is not ready, or has a different name.
prior: normal
class: connection-refused
applies-to: weaviate
evidence:
  - finding: weaviate/module/not-ready
    strength: always
    leak: specific
  - finding: weaviate/module/init-failed
    strength: usually
    leak: specific
  - finding: compose/weaviate/module-host-unknown
    strength: usually
    leak: specific
  - finding: weaviate/api/unreachable
    strength: usually
    leak: common
  - finding: weaviate/api/module-failed
    strength: sometimes
    leak: specific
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
  why: shows whether the name resolves and the service answers
remedy:
  title: Start the inference service, or let the nodes start without it
  danger:
    - text: >-
        Do not remove the module while a collection uses it: every write to that collection would
        fail.
  apply-fixes-of:
    - compose/weaviate/module-host-unknown
  steps:
    - do: Let the nodes start without the service, or correct its name
      set: {}
      why: >-
        reads, searches and writes with your own vectors work without it; requests that need the
        model fail until the service runs
      otherwise: []
    - do: Start everything, the inference service too
      command: |-
        {compose} up -d
      check: |-
        for p in {weaviate.ports}; do curl -s -o /dev/null -w '%{http_code}\n' localhost:$p/v1/.well-known/ready; done
      expect: 200 for each node, within a minute
    - do: Wait a minute after the start. If nodes are still trying to join, this command gives them new addresses
      why: >-
        nodes that start together can get each other's old IP address; they then exit after ten
        minutes
      command: |-
        if {compose} logs --since 5s {weaviate.together} | grep -q 'attempting to join'; then
          {compose} stop {weaviate.together}
          for s in {weaviate.together}; do {compose} run --rm -d --no-deps --entrypoint sleep $s 120; done
          {compose} start {weaviate.together}
        fi
      check: |-
        {compose} logs --since 5s {weaviate.together} | grep -c 'attempting to join'
      expect: '0, after one minute. If a node is still not ready then, restart the leader'
      otherwise: []
    - do: If the service does not exist, check whether a collection uses its module
      why: >-
        if one does, add the service with the same model as before: vectors of another model do not
        match the stored ones. If none does, you can remove the module on every node, in one edit:
        from ENABLE_MODULES, from DEFAULT_VECTORIZER_MODULE (set it to none), and its own variables
      command: |-
        {weaviate.curl} -s localhost:{weaviate.any.port}/v1/schema | grep -oE '"classes"|"class":"[^"]*"|'"$(echo {env.ENABLE_MODULES} | tr -s ', ' '|')" | uniq
      expect: '"classes", then each collection with its modules below it. No output means that the node did not answer'
      otherwise: []
source: recordings vectorizer-unreachable; weaviate/weaviate modules @v1.32.5
