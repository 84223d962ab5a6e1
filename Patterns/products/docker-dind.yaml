product: docker-dind
images: [docker]
ready:
  - 'API listen on'
refuses:
  - says: 'attempting to run rootless dockerd but'
    class: kernel-setting
    object: dind-rootless
    means: The machine does not allow Docker without root.
    fix: Do what the line says on the host, or use the tag dind instead of dind-rootless.
    source: docker-library/docker dockerd-entrypoint.sh @3289af88
  - says: 'mount: permission denied (are you root?)'
    class: kernel-setting
    object: privileged
    means: Docker inside a container needs all rights.
    fix: 'Set privileged: true for the service. This gives the container control of the host.'
    source: seen in public reports; docker-library/docs docker/content.md @c4a9ba41
  - says: 'failed to start daemon, ensure docker is not running or delete /var/run/docker.pid'
    class: data-locked
    object: /var/run/docker.pid
    means: An old file says that Docker already runs.
    fix: "Start dockerd through the image's dockerd-entrypoint.sh, which removes the old file, or recreate the container: `docker compose -f {compose-file} up -d --no-deps --force-recreate {service}`"
    source: seen in public reports
harmless:
  - says: 'Could not mount /sys/kernel/security'
    why: Ordinary in a container.
data:
  - {path: /var/lib/docker}
