title: 'Docker Desktop has lost a file that is mounted from WSL'
explanation: >-
  The container keeps the mount that it was created with. That mount breaks when an editor replaces the file,
  or when WSL restarts.
class: engine
evidence:
  - {finding: container/start-mount-stale, decisive: true}
  - container/not-started
requires: [container/start-mount-stale]
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
remedy:
  title: 'Recreate the container'
  steps:
    - do: 'Recreate {service}; starting it is not enough'
      operation: force-recreate
    - do: 'To avoid this, mount the folder instead of the single file'
      optional: true
source: 'messages of Docker Desktop in reports of its users'
