title: 'The source of a bind mount was missing, so Docker created a folder there'
explanation: >-
  The compose file mounts a file that does not exist on the host, so Docker creates a folder with
  that name. Then either the mount fails, or the program finds a folder where it expects a file.
prior: normal
class: file-missing
evidence:
  - finding: container/start-mount-not-directory
    strength: usually
    decisive: true
  - finding: container/start-bind-source-missing
    strength: sometimes
    decisive: true
  - finding: container/folder-is-mount
    strength: sometimes
    leak: specific
  - finding: compose/bind-source-missing
    strength: sometimes
  - finding: app/is-directory
    strength: sometimes
    leak: specific
  - finding: prometheus/config-missing
    strength: sometimes
  - finding: container/not-started
    strength: sometimes
requires:
  - container/start-mount-not-directory
  - container/start-bind-source-missing
  - app/is-directory
  - prometheus/config-missing
risk-when:
  - finding: compose/bind-source-missing
    explanation: 'the source of a bind mount does not exist; at the next start Docker will create a folder there'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - prometheus/config-invalid
  - docker/mounted-file-missing
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
explains: [a-stopped-service]
next-check:
  command: 'ls -ld {found.source}'
  why: 'shows whether it is a folder instead of a file'
remedy:
  title: "Put the file at the mount's source path, and recreate the container"
  steps:
    - do: 'Remove the folder that Docker created. The command removes it only if it is empty'
      command: 'if [ -d {found.source} ]; then rmdir {found.source}; fi'
      otherwise:
        - do: 'Remove the folder that Docker created. The command removes it only if it is empty'
          command: 'if [ -d {file-source} ]; then rmdir {file-source}; fi'
        - do: 'Check which folders Docker created in place of files. Remove the empty ones with rmdir'
          command: "docker inspect --format '{{range .Mounts}}{{println .Source .Destination}}{{end}}' {container}"
    - do: 'Find the file, and copy it to {found.source}'
      command: |-
        name={found.source}
        find . -name "*$(basename "$name")*" -type f
      otherwise:
        - do: 'Find the file, and copy it to {file-source}'
          command: |-
            name={file-source}
            find . -name "*$(basename "$name")*" -type f
        - do: 'Find the file, and copy it to the source path of the mount'
          command: "find . -type f -name '*.conf' -o -type f -name '*.y*ml'"
    - do: 'Recreate the container; starting it is not enough'
      command: '{recreate}'
      check: "docker inspect --format '{{.State.Status}}' {container}"
      expect: running
source: 'see the sources of its signatures and checks'
