title: 'A mounted file is missing on the host'
explanation: >-
  If a mounted file does not exist on the host, Docker creates a folder with its name or refuses to
  start the container. With such a folder, the mount fails or the program finds no file.
class: file-missing
general: true
evidence:
  - {finding: container/start-mount-not-directory, decisive: true}
  - {finding: container/start-bind-source-missing, decisive: true}
  - {finding: container/folder-is-mount, counts: 2}
  - compose/bind-source-missing
  - {finding: app/is-directory, counts: 2}
  - prometheus/config-missing
  - container/not-started
requires:
  - container/start-mount-not-directory
  - container/start-bind-source-missing
  - app/is-directory
  - prometheus/config-missing
risk-when:
  - finding: compose/bind-source-missing
    explanation: >-
      {compose/bind-source-missing} mounts {compose/bind-source-missing:source}, which was not found; if it is missing
      at the next start, Docker will create a folder there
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
  why: 'this command shows whether it is a folder instead of a file'
remedy:
  title: "Put the file at the mount's source path, and recreate the container"
  steps:
    - do: 'Remove the folder that Docker created; rmdir removes it only if it is empty'
      command: 'rmdir {found.source}'
      otherwise:
        - do: 'Remove the folder that Docker created; rmdir removes it only if it is empty'
          command: 'rmdir {file-source}'
        - do: 'Remove the empty folder that Docker created in place of the file'
    - do: 'Create the file on the host, at the path before the colon in the volumes entry, or correct that path'
    - do: 'Recreate {service}; starting it is not enough'
      operation: force-recreate
source: 'see the sources of its signatures and checks'
