title: 'The limit of open files is too low'
explanation:
  - text: >-
      The process needs more open files than its limit allows. Every network connection also counts
      as an open file.
  - when: [weaviate/runtime/too-many-files]
    text: 'Weaviate keeps several files open for each shard and property, so each collection and active tenant needs more.'
class: limit-reached
general: true
evidence:
  - {finding: app/too-many-open-files, counts: 2}
  - {finding: nginx/too-many-open-files, counts: 2}
  - {finding: weaviate/runtime/too-many-files, decisive: true}
  - {finding: check/open-files-used-up, counts: 2}
  - weaviate/gossip/too-many-files
  - {finding: container/nofile-limit-low, counts: 2}
  - {finding: compose/ulimit-nofile-low, counts: 0}
  - nginx/connections-above-limit
  - redis/nofile
  - {finding: elasticsearch/file-limit, counts: 2}
  - nginx/connections-exhausted
requires:
  - app/too-many-open-files
  - nginx/too-many-open-files
  - weaviate/runtime/too-many-files
  - elasticsearch/file-limit
risk-when:
  - finding: compose/ulimit-nofile-low
    explanation: '{compose/ulimit-nofile-low} may open only {compose/ulimit-nofile-low:limit} files and connections; raise ulimits.nofile in the compose file'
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
  why: 'this command shows the limit and the number of open files; a number that keeps growing means a leak'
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
