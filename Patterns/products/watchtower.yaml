product: watchtower
images: [containrrr/watchtower, beatkind/watchtower, nickfedor/watchtower]
repository: https://github.com/containrrr/watchtower
data:
  - {path: /var/run/docker.sock, read: true}
rules:
  - match: 'Scheduling first run:'
    role: ready
  - match: 'client version {old} is too old. Minimum supported API version is'
    class: protocol-mismatch
    object: DOCKER_API_VERSION
    meaning: This Watchtower version is too old for the host's Docker version.
    fix: Use the maintained image nickfedor/watchtower, or set DOCKER_API_VERSION to the version that the line asks for.
    source: moby/moby
  - match: 'Only schedule or interval can be defined, not both'
    class: setting-invalid
    object: WATCHTOWER_SCHEDULE
    meaning: Both a schedule and an interval are set.
    fix: Remove WATCHTOWER_SCHEDULE or WATCHTOWER_POLL_INTERVAL.
    source: containrrr/watchtower internal/flags/flags.go @ca0e86e8
  - match: 'Cannot connect to the Docker daemon at unix:///var/run/docker.sock'
    class: file-missing
    object: /var/run/docker.sock
    meaning: Watchtower cannot connect to Docker.
    fix: >-
      Watchtower cannot update containers without the Docker API. Decide whether to mount /var/run/docker.sock: that
      gives the container control of the host, even with :ro.
    source: moby/moby; containrrr/watchtower docs/usage-overview.md @ca0e86e8
    examples:
      match:
        - |
          watchtower-1  | Cannot connect to the Docker daemon at unix:///var/run/docker.sock
          watchtower-1 exited with code 1
