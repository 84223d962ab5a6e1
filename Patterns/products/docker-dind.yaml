product: docker-dind
title: Docker-in-Docker
images: [docker]
repository: https://github.com/docker-library/docker
data:
  - {path: /var/lib/docker}
rules:
  - match: 'API listen on'
    role: ready
  - match: 'attempting to run rootless dockerd but'
    class: kernel-setting
    object: dind-rootless
    meaning: The host does not allow rootless Docker.
    fix: Do what the line says on the host, or use the tag dind instead of dind-rootless.
    replaces-data: true
    source: docker-library/docker dockerd-entrypoint.sh @3289af88
    examples:
      no-match:
        - 'attempting to run rootless dockerd but: Permission denied'
  - match: 'mount: permission denied (are you root?)'
    class: kernel-setting
    object: privileged
    meaning: Docker inside a container needs privileged mode.
    fix: >-
      Docker cannot run in an ordinary container, so use a virtual machine or a runtime such as Sysbox. Decide whether
      to set privileged: true instead: that gives the container control of the host.
    source: seen in public reports; docker-library/docs docker/content.md @c4a9ba41
    examples:
      match:
        - |
          docker-dind-1  | mount: permission denied (are you root?)
          docker-dind-1 exited with code 1
  - match: 'failed to start daemon, ensure docker is not running or delete /var/run/docker.pid'
    class: data-locked
    object: /var/run/docker.pid
    meaning: A stale PID file indicates that Docker is already running.
    fix: "Start dockerd through the image's dockerd-entrypoint.sh, which removes the old file, or recreate the container: `docker compose -f {compose-file} up -d --no-deps --force-recreate {service}`"
    source: seen in public reports
  - match: 'Could not mount /sys/kernel/security'
    role: noise
    meaning: Normal in a container.
