title: 'read_only leaves no folder for temporary files'
explanation: >-
  With read_only: true, /tmp is read-only too, unless something is mounted there.
class: path-not-permitted
evidence:
  - {finding: app/no-temporary-folder, decisive: true}
  - container/read-only-rootfs
  - compose/read-only-root
requires:
  - [app/no-temporary-folder]
  - [container/read-only-rootfs, compose/read-only-root]
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: "docker inspect --format '{{json .HostConfig.Tmpfs}}' {container}"
  why: 'this command shows the folders that the container has in memory'
remedy:
  title: 'Mount a tmpfs at /tmp'
  steps:
    - do: 'Add /tmp under tmpfs of {service}, and keep read_only'
    - do: 'Recreate {service}'
      operation: recreate
source: 'see the sources of its signatures and checks'
