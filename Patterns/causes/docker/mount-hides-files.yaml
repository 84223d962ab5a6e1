title: 'A bind mount hides files of the image'
explanation: >-
  A mount replaces the whole folder. Mounting source code over the folder of the application
  hides what the build put there: installed modules, compiled files.
prior: normal
class: file-missing
evidence:
  - finding: container/mount-over-workdir
    strength: usually
    leak: uncommon
  - finding: container/missing-in-mount
    strength: sometimes
  - finding: python/module-missing
    strength: sometimes
  - finding: node/module-missing
    strength: sometimes
  - finding: node/entry-file-missing
    strength: sometimes
  - finding: python/entry-file-missing
    strength: sometimes
  - finding: php/class-missing
    strength: sometimes
  - finding: shell/entrypoint-missing
    strength: sometimes
  - finding: ruby/gem-missing
    strength: sometimes
  - finding: java/main-missing
    strength: sometimes
  - finding: shell/script-missing
    strength: sometimes
  - finding: container/start-entrypoint-missing
    strength: sometimes
# The mount alone is how most people develop.
requires:
  - [container/mount-over-workdir]
  - - container/missing-in-mount
    - python/module-missing
    - node/module-missing
    - node/entry-file-missing
    - python/entry-file-missing
    - php/class-missing
    - shell/entrypoint-missing
    - ruby/gem-missing
    - java/main-missing
    - shell/script-missing
    - container/start-entrypoint-missing
    - container/crashes
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - app/module-missing
  - app/command-wrong
  - docker/entrypoint-broken
explains: [a-stopped-service]
next-check:
  command: "docker inspect --format '{{range .Mounts}}{{println .Source .Destination}}{{end}}' {container}"
  why: 'shows which folders are hidden by a mount'
remedy:
  title: 'Remove the mount, or give the hidden folder its own volume'
  steps:
    - do: 'Check what the image itself has in {found.mount}'
      command: 'docker run --rm --entrypoint ls {image} -la {found.mount}'
      otherwise:
        do: 'Check which folders are mounted over those of the image'
        command: "docker inspect --format '{{range .Mounts}}{{println .Source .Destination}}{{end}}' {container}"
    - do: "Remove the mount, so that the image's files are visible"
      set: {'volumes.{found.mount}': null}
      otherwise:
        do: "Remove the mount that hides the program's folder"
        command: 'grep -n -A 5 volumes: {compose-file}'
    - do: 'Recreate the container'
      command: '{rebuild}'
      check: '{logs}'
      expect: 'the program starts'
source: 'see the sources of its signatures and checks'
