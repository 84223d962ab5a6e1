title: 'The limit of open files is too low'
explanation: >-
  The process needs more open files than its limit allows. Every network connection also counts as
  an open file.
prior: normal
class: limit-reached
evidence:
  - finding: app/too-many-open-files
    strength: sometimes
    leak: specific
  - finding: nginx/too-many-open-files
    strength: sometimes
    leak: specific
  - finding: weaviate/runtime/too-many-files
    strength: sometimes
    leak: specific
  - finding: weaviate/gossip/too-many-files
    strength: sometimes
  - finding: container/nofile-limit-low
    strength: usually
    leak: specific
  - finding: compose/ulimit-nofile-low
    strength: sometimes
    leak: common
  - finding: nginx/connections-above-limit
    strength: sometimes
  - finding: redis/nofile
    strength: sometimes
  - finding: elasticsearch/file-limit
    strength: sometimes
    leak: specific
  - finding: nginx/connections-exhausted
    strength: sometimes
requires:
  - app/too-many-open-files
  - nginx/too-many-open-files
  - weaviate/runtime/too-many-files
  - elasticsearch/file-limit
risk-when:
  - finding: compose/ulimit-nofile-low
    explanation: 'the limit of open files is low'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - app/descriptor-leak
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
explains: [a-stopped-service]
next-check:
  command: "{exec} sh -c 'ulimit -n; ls /proc/1/fd | wc -l'"
  why: 'shows the limit and the number of open files; a number that keeps growing means a leak'
remedy:
  title: 'Raise the limit of open files'
  apply-fixes-of: [compose/ulimit-nofile-low]
  steps:
    - do: 'Allow {open-files} open files'
      set: {ulimits.nofile: '{open-files}'}
      otherwise:
        - do: 'Raise the limit of open files of the Docker engine, and then ulimits.nofile of {service}'
    - do: 'Recreate the container'
      operation: recreate
      check: "{exec} sh -c 'ulimit -n'"
      expect: 'the new limit'
source: 'see the sources of its signatures and checks'
