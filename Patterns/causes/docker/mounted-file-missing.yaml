title: 'The mounted folder lacks a required file'
explanation: >-
  The folder is mounted, but the file is not in it or has a different name. The mount also hides any
  file that the image has there.
class: file-missing
evidence:
  - {finding: container/missing-in-mount, counts: 2}
  - app/file-missing
  - nginx/config-file-missing
  - nginx/certificate-missing
  - prometheus/config-missing
  - mosquitto/config-invalid
  - postgres/certificate-unusable
  - python/entry-file-missing
  - node/entry-file-missing
  - java/main-missing
  - redis/config-invalid
  - compose/bind-source-missing
requires:
  - container/missing-in-mount
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - app/file-missing
  - nginx/config-invalid
  - app/command-wrong
  - prometheus/config-invalid
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
explains: [a-stopped-service]
next-check:
  command: '{run:ls} -la {found.mount}'
  why: 'this command lists the files in the mount'
remedy:
  title: 'Put the file into the folder, or correct the mount'
  steps:
    - do: 'Put the missing file into the mounted folder, or correct the source of the mount'
    - do: 'Recreate {service}'
      operation: force-recreate
source: 'see the sources of its signatures and checks'
