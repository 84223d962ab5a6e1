title: 'The mounted folder lacks a required file'
explanation: >-
  The folder is mounted, but the file is not in it or has a different name. The mount also hides any
  file that the image has there.
prior: normal
class: file-missing
evidence:
  - finding: container/missing-in-mount
    strength: usually
    leak: specific
  - finding: app/file-missing
    strength: sometimes
  - finding: nginx/config-file-missing
    strength: sometimes
  - finding: nginx/certificate-missing
    strength: sometimes
  - finding: prometheus/config-missing
    strength: sometimes
  - finding: mosquitto/config-invalid
    strength: sometimes
  - finding: postgres/certificate-unusable
    strength: sometimes
  - finding: python/entry-file-missing
    strength: sometimes
  - finding: node/entry-file-missing
    strength: sometimes
  - finding: java/main-missing
    strength: sometimes
  - finding: redis/config-invalid
    strength: sometimes
  - finding: compose/bind-source-missing
    strength: sometimes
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
  why: 'lists the files in the mount'
remedy:
  title: 'Put the file into the folder, or correct the mount'
  steps:
    - do: 'Put the missing file into the mounted folder, or correct the source of the mount'
    - do: 'Recreate {service}'
      operation: force-recreate
source: 'see the sources of its signatures and checks'
