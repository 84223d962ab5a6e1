title: 'A mounted folder is not shared with Docker Desktop'
explanation: >-
  The engine runs in a virtual machine, which sees only the folders that are shared with it.
class: engine
evidence:
  - {finding: container/start-mount-not-shared, decisive: true}
  - container/not-started
requires: [container/start-mount-not-shared]
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
remedy:
  title: 'Share the folder'
  steps:
    - do: 'Add the folder in Docker Desktop under Settings, Resources, File sharing'
    - do: 'Start {service}'
      operation: create
source: 'messages of Docker Desktop in reports of its users'
