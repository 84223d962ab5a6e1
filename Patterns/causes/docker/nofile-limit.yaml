title: 'The limit of open files is too low'
explanation:
  - text: >-
      The process needs more open files than its limit allows. Every network connection also counts
      as an open file.
  - when: [weaviate/runtime/too-many-files]
    text: 'Weaviate keeps several files open for each shard and property, so each collection and active tenant needs more.'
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
    decisive: true
  - finding: check/open-files-used-up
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
  - finding: check/open-files-used-up
    explanation: '{check/open-files-used-up} has {check/open-files-used-up:used} open files, and its limit is {check/open-files-used-up:limit}'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - app/descriptor-leak
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
explains: [a-stopped-service, weaviate/shard/*, weaviate/storage/*, weaviate/api/*, weaviate/raft/apply-failed]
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
