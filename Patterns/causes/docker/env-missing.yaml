title: 'An environment variable is not set'
explanation: >-
  The variable is not in the compose file, is misspelt, or has no value in the shell or in .env.
  Compose passes an empty string for a variable without a value.
class: setting-missing
general: true
evidence:
  - {finding: python/variable-missing, decisive: true}
  - {finding: python/settings-missing, decisive: true}
  - {finding: app/variable-missing, decisive: true}
  - {finding: shell/variable-missing, decisive: true}
  - {finding: go/variable-missing, decisive: true}
  - {finding: ruby/variable-missing, decisive: true}
  - {finding: java/placeholder-missing, decisive: true}
  - {finding: kafka/cluster-id-missing, decisive: true}
  - python/key-missing
  - {finding: container/variable-not-set, counts: 2}
  - compose/variable-unset
  - compose/variable-required
  - {finding: compose/variable-not-passed, counts: 2}
  - compose/env-file-missing
  - {finding: container/start-env-file-missing, counts: 2}
  - postgres/password-not-set
  - mariadb/password-not-set
  - compose/database-password-unset
  - container/exited-nonzero
  - container/restart-loop
  - failure/setting-missing
  - failure/perhaps/setting-missing
requires:
  - [python/variable-missing, python/settings-missing, app/variable-missing, shell/variable-missing, go/variable-missing, ruby/variable-missing, java/placeholder-missing, kafka/cluster-id-missing, postgres/password-not-set, mariadb/password-not-set, container/variable-not-set, compose/variable-required, compose/variable-unset, container/start-env-file-missing, compose/variable-not-passed]
  - [python/variable-missing, python/settings-missing, app/variable-missing, shell/variable-missing, go/variable-missing, ruby/variable-missing, java/placeholder-missing, kafka/cluster-id-missing, postgres/password-not-set, mariadb/password-not-set, container/crashes, container/start-env-file-missing]
risk-when:
  - finding: compose/variable-unset
    explanation: >-
      The compose file uses {compose/variable-unset:variable}, but no value was found; add it to .env if it is needed
  - finding: container/variable-not-set
    explanation: >-
      Compose found no value for {container/variable-not-set:variable} and used an empty string; add it to .env if it
      is needed
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - postgres/password-not-set
  - mariadb/password-not-set
  - postgres/auth-failed
  - docker/service-name-wrong
  - docker/start-order
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
explains: [a-stopped-service]
next-check:
  command: "docker inspect --format '{{range .Config.Env}}{{println .}}{{end}}' {container} | cut -d= -f1"
  why: "this command lists the variables that the container has; look for the missing name"
remedy:
  title: 'Set the variable'
  apply-fixes-of: [compose/variable-not-passed]
  steps:
    - do: 'Create the env file that the compose file names, from its example file if there is one'
      when: [compose/env-file-missing, container/start-env-file-missing]
    - do: 'Pass the variable to {service}'
      unless: [compose/env-file-missing, container/start-env-file-missing]
      set: {}
      otherwise:
        - do: 'Set {found.variable} for {service}, in its environment: section or env file'
        - do: 'Set {failure/setting-missing:setting} for {service}, in its environment: section or env file'
          when: [python/settings-missing]
        - do: 'Set the missing variable for {service}, in its environment: section or env file'
    - do: 'Recreate {service}; a restart keeps the old environment'
      operation: recreate
source: 'see the sources of its signatures and checks'
