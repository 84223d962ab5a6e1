title: A module lacks a required setting
explanation:
  - text: >-
      Weaviate exits at startup if an enabled module lacks a setting. The data is not affected.
  - when: [weaviate/backup/path-invalid]
    text: backup-filesystem needs BACKUP_FILESYSTEM_PATH, an absolute path.
  - when: [weaviate/module/variable-missing]
    text: "Missing: {weaviate/module/variable-missing:variable}."
class: setting-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/backup/path-invalid, decisive: true}
  - {finding: weaviate/module/variable-missing, decisive: true}
  - {finding: compose/weaviate/module-endpoint-unset, counts: 2, expected: true}
  - {finding: weaviate/module/init-failed, expected: true}
  - container/restart-loop
  - {finding: weaviate/api/unreachable, counts: 0}
requires:
  - [weaviate/backup/path-invalid, weaviate/module/variable-missing, compose/weaviate/module-endpoint-unset]
  - [weaviate/backup/path-invalid, weaviate/module/variable-missing, weaviate/module/init-failed]
over-when: [weaviate/api/whole]
risk-when:
  - finding: compose/weaviate/module-endpoint-unset
    explanation: >-
      {compose/weaviate/module-endpoint-unset:module} is enabled without
      {compose/weaviate/module-endpoint-unset:variable}; the node would exit at its next start.
leads-to: [weaviate/raft-expect-unmet, weaviate/module-unreachable]
explains: [weaviate/module/*, weaviate/backup/*, weaviate/startup/*, weaviate/gossip/*, weaviate/raft/*]
next-check:
  command: |-
    {compose} config | grep -nE 'ENABLE_MODULES|BACKUP_|_INFERENCE_API'
  why: each enabled module needs its own setting
remedy:
  title: Add the setting that the module needs
  apply-fixes-of:
    - compose/weaviate/module-endpoint-unset
  steps:
    - do: Add the setting that the module needs
      set: {}
      otherwise:
        - do: >-
            Set the variable given in the last log line. Or, if no collection uses the module,
            remove it from ENABLE_MODULES
          command: |-
            {logs}
    - do: Start the nodes with the new settings; their volumes are kept
      command: '{cluster:up}'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
source: recordings backup-path-missing; weaviate/weaviate modules @v1.32.5
