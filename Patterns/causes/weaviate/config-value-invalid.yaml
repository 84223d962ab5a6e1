title: An environment variable is invalid
explanation:
  - text: >-
      Weaviate checks its environment variables at startup. At the first invalid or missing value,
      it logs one line with the reason and exits.
  - when: [compose/weaviate/module-not-enabled]
    text: >-
      DEFAULT_VECTORIZER_MODULE is {compose/weaviate/module-not-enabled:module}, and ENABLE_MODULES
      does not have it.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: weaviate/startup/config-invalid, decisive: true, expected: true}
  - {finding: compose/weaviate/env-value-invalid, counts: 2}
  - {finding: compose/weaviate/raft-expect-invalid, counts: 2}
  - {finding: compose/weaviate/raft-expect-above-list, counts: 2}
  - container/restart-loop
  - {finding: weaviate/api/unreachable, counts: 0}
  - {finding: compose/weaviate/module-not-enabled, counts: 2}
  - {finding: compose/weaviate/rbac-with-anonymous, counts: 2}
  - {finding: compose/weaviate/adminlist-and-rbac, counts: 2}
requires: [weaviate/startup/config-invalid]
refuted-by:
  - finding: compose/weaviate/for-error/quotes
    because: the rejected value contains quotes
  - finding: weaviate/startup/data-port-not-next
    because: the value is a valid number, but this version requires a different one
over-when: [weaviate/api/whole]
leads-to: [weaviate/raft-expect-unmet]
explains: [weaviate/startup/*, weaviate/module/*, weaviate/gossip/*, weaviate/raft/*]
next-check:
  command: |-
    {compose} logs --tail 5 {weaviate/startup/config-invalid}
  why: the last line names the variable
remedy:
  title: Correct the setting given in the error message
  apply-fixes-of:
    - compose/weaviate/env-value-invalid
    - compose/weaviate/raft-expect-invalid
    - compose/weaviate/raft-expect-above-list
    - compose/weaviate/module-not-enabled
    - compose/weaviate/rbac-with-anonymous
  steps:
    - do: Correct the setting
      set: {}
      otherwise:
        - do: Correct the setting given in the last log line
          command: |-
            {logs}
    - do: Start the nodes with the new settings; their volumes are kept
      command: '{cluster:up}'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Bring all replicas up to date
      when: [weaviate/api/one-leader]
      why: >-
        before 1.38, a replica does not catch up by itself. This enables background sync (async
        replication) in each collection whose replicas differ, and leaves it on. If objects are
        missing, the clients are stopped during a check for missed deletes. If a vector index is
        incomplete afterwards, it is rebuilt, which stops the clients and restarts its node
      command: '{cluster:fill} --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
source: weaviate/weaviate usecases/config/environment.go @v1.32.5; recordings bad-env-value
