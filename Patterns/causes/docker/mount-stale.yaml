title: 'The container has lost a mounted file'
explanation: >-
  The engine runs in a virtual machine, and the container keeps the mount that it was created with. That
  mount breaks when the file is replaced, or when the container starts before WSL.
class: engine
evidence:
  - {finding: container/start-mount-stale, decisive: true}
  - {finding: container/mounted-file-stale, decisive: true}
  - container/start-mount-not-directory
  - app/is-directory
  - container/not-started
requires: [container/start-mount-stale, container/mounted-file-stale]
leads-to:
  - docker/bind-source-missing
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service, failure/file-missing]
remedy:
  title: 'Recreate the container'
  steps:
    - do: 'Recreate {service}, which mounts the file again'
      operation: force-recreate
    - do: 'To avoid this, mount the folder instead of the single file'
      optional: true
source: 'docker/for-win issue 13947, docker/desktop-feedback issue 176'
