title: 'A bind mount hides files of the image'
explanation: >-
  A mount replaces the whole folder. Source code mounted over the application's folder hides what
  the build put there, such as installed modules and compiled files.
class: file-missing
evidence:
  - container/mount-over-workdir
  - container/missing-in-mount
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
# The mount alone is how most people develop. Something that a build puts there must be missing.
requires:
  - [container/mount-over-workdir]
  - - container/missing-in-mount
    - node/module-missing
    - node/entry-file-missing
    - python/entry-file-missing
    - php/class-missing
    - ruby/gem-missing
    - java/main-missing
refuted-by:
  - finding: check/mount-hides-nothing
    because: 'the image has no files below the mount'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - app/module-missing
  - app/command-wrong
  - docker/entrypoint-broken
explains: [a-stopped-service]
next-check:
  command: "docker inspect --format '{{range .Mounts}}{{println .Source .Destination}}{{end}}' {container}"
  why: 'this command shows which folders are hidden by a mount'
remedy:
  title: 'Remove the mount, or give the hidden folder its own volume'
  steps:
    - do: 'If the image has the missing files, mount only the folders that you edit, or add a volume for the subfolder with those files, such as node_modules. If the image lacks them too, add them to the mounted folder'
    - do: 'Recreate {service}'
      operation: recreate
source: 'see the sources of its signatures and checks'
