# Mistakes in a docker command, and commands that do not fit the state of a container.
reported-by: docker
rules:
  - match:
      - 'invalid reference format: repository name {}must be lowercase'
      - 'invalid tag "{}": repository name must be lowercase'
    class: setting-invalid
    title: The image name has uppercase letters
    meaning: Image names must be lowercase. An unquoted path with a space can also be mistaken for the image name.
    fix: Write the image name in lowercase, and put quotes around paths such as "$(pwd)".
    examples:
      match:
        - 'docker: invalid reference format: repository name (library/Shop) must be lowercase'

  - match: 'invalid reference format'
    class: setting-invalid
    title: The image name is not valid
    meaning: Docker read something else as the image name, or a variable in the name or tag is empty.
    fix: >-
      Check that the image is written as NAME:TAG and that its variables are set. Put quotes around paths such as "$(pwd)",
      and look for a broken line continuation or a typographic dash.
    examples:
      match:
        - 'docker: invalid reference format.'

  - match:
      - 'the input device is not a TTY'
      - 'cannot attach stdin to a TTY-enabled container because stdin is not a terminal'
      - 'cannot enable tty mode on non tty input'
    class: engine
    title: The command asks for a terminal, but has none
    meaning: The option -t needs a terminal, which cron, CI jobs and pipes do not have.
    fix: >-
      Remove -t (use -i instead of -it), or add -T to `docker compose exec` and `docker compose run`. In Git Bash, put winpty
      before the command.
    examples:
      match:
        - 'the input device is not a TTY'

  - match:
      - "docker: 'compose' is not a docker command"
      - 'unknown command: docker compose'
    class: engine
    title: The Compose plugin is not installed
    meaning: '`docker compose` is a plugin that is packaged separately from the client.'
    fix: >-
      Install docker-compose-plugin from Docker's package repository (Ubuntu's own package is docker-compose-v2), and test it
      with `docker compose version`.
    examples:
      match:
        - "docker: 'compose' is not a docker command."

  - match:
      - "^unknown shorthand flag: 'd' in -d"
      - "^unknown shorthand flag: 'f' in -f"
    class: engine
    title: The command does not know this option
    meaning: Docker says this if the Compose plugin is missing, or if the option is in the wrong position.
    fix: >-
      If `docker compose version` fails, install docker-compose-plugin from Docker's package repository. Otherwise use this
      order: `docker compose -f FILE up -d`.
    examples:
      match:
        - "unknown shorthand flag: 'd' in -d"

  - match:
      - 'docker-compose: command not found'
      - 'command not found: docker-compose'
      - 'docker-compose: not found'
      - "Command 'docker-compose' not found"
    class: engine
    title: The command docker-compose is not installed
    meaning: The standalone Compose v1 was replaced by a plugin of the Docker client.
    fix: Run `docker compose`, with a space. If that is missing too, install docker-compose-plugin from Docker's package repository.
    examples:
      match:
        - 'bash: docker-compose: command not found'

  - match:
      - 'BuildKit is enabled but the buildx component is missing or broken'
      - "docker: 'buildx' is not a docker command"
      - 'unknown command: docker buildx'
      - 'compose build requires buildx'
    class: engine
    title: The Buildx plugin is missing or too old
    meaning: Builds with BuildKit need the Buildx plugin of the client.
    fix: >-
      Install or upgrade the package docker-buildx-plugin (docker-buildx on Debian and Ubuntu), and test it with `docker
      buildx version`.
    examples:
      match:
        - 'ERROR: BuildKit is enabled but the buildx component is missing or broken.'

  - match:
      - "docker: '{}' is not a docker command"
      - '^docker: unknown command:'
    class: setting-invalid
    title: Docker has no such command
    meaning: The command is misspelled, or belongs to a plugin that is not installed.
    fix: Choose a command from `docker --help`, or install the plugin.
    examples:
      match:
        - "docker: 'lgos' is not a docker command."

  - match:
      - '"docker {}build" requires exactly 1 argument'
      - "'docker {}build' requires 1 argument"
    class: setting-invalid
    title: The build command needs exactly one build context
    meaning: The path at the end is missing, or an unquoted space has split an argument.
    fix: 'End the command with the build context, usually a dot: `docker build -t NAME .`'
    examples:
      match:
        - 'ERROR: "docker buildx build" requires exactly 1 argument.'

  - match:
      - '"docker {}" requires at least'
      - "'docker {}' requires at least"
    class: setting-invalid
    title: The docker command lacks an argument
    meaning: An image, container or command is missing. A substitution such as $(docker ps -q) may be empty.
    fix: Add the missing argument after the options, and check that variables and substitutions are not empty.
    examples:
      match:
        - '"docker run" requires at least 1 argument.'

  - match: 'The container name "/{name}" is already in use by container'
    class: engine
    title: Another container is already named {name}
    meaning: A container keeps its name after it stops.
    fix: >-
      Reuse it with `docker start {name}`, or stop it and free the name with `docker rename {name} {name}-old`. If you do not
      need the files inside it, remove it with `docker rm {name}`.
    examples:
      match:
        - 'docker: Error response from daemon: Conflict. The container name "/web" is already in use by container "4f1c2d". You have to remove (or rename) that container to be able to reuse that name.'

  - match: 'the container name "{}" is already in use by'
    class: engine
    title: Another container has this name
    meaning: A container keeps its name after it stops.
    fix: Find it with `docker ps -a`, and start, rename or remove it. Or choose another name.
    examples:
      match:
        - 'Error: creating container storage: the container name "web" is already in use by 4f1c2d.'

  - match: 'Invalid container name ({}), only'
    class: setting-invalid
    title: The container name is not valid
    meaning: A name needs at least two characters, and cannot contain slashes, colons or spaces.
    fix: Use only letters, digits, underscores, dots and hyphens in the name.
    examples:
      match:
        - 'docker: Error response from daemon: Invalid container name (shop/web), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed'

  - match:
      - 'from daemon: No such container: {name}'
      - '^Error: No such container: {name}'
      - '^Error: No such object: {name}'
    class: engine
    title: No container is named {name}
    meaning: The container was removed, or this is the name of an image or a Compose service.
    fix: Take the name from `docker ps -a`. For a service, use `docker compose exec` or `docker compose logs`.
    examples:
      match:
        - 'Error response from daemon: No such container: web'

  - match:
      - 'from daemon: {}container {} is not running'
      - 'cannot attach to a stopped container'
      - 'cannot exec in a stopped'
    class: engine
    title: The container is not running
    meaning: Its main process has exited, or it was never started.
    fix: >-
      Find out why it stopped with `docker logs CONTAINER`, then run `docker start CONTAINER`. A container runs only as long
      as its command stays in the foreground.
    examples:
      match:
        - 'Error response from daemon: container 4f1c2d is not running'

  - match: 'is restarting, wait until the container is running'
    class: engine
    title: The container keeps restarting
    meaning: Its main process exits, and the restart policy starts it again.
    check: 'Find out why it exits: `docker logs CONTAINER 2>&1 | logtriage`'
    examples:
      match:
        - 'Error response from daemon: Container 4f1c2d is restarting, wait until the container is running'

  - match: 'Container {name} is paused, unpause the container'
    class: engine
    title: The container {name} is paused
    meaning: The processes of a paused container are frozen.
    fix: 'Resume it: `docker unpause {name}`'
    examples:
      match:
        - 'Error response from daemon: Container web is paused, unpause the container before exec'

  - match:
      - 'stop the container before removing'
      - 'You cannot remove a running container'
    class: engine
    title: A running container cannot be removed
    meaning: Docker removes only stopped containers.
    fix: Stop it first with `docker stop CONTAINER`. Removing it then deletes the files that are not in a volume.
    examples:
      match:
        - 'Error response from daemon: cannot remove container "web": container is running: stop the container before removing or force remove'

  - match:
      - 'removal of container {} is already in progress'
      - 'container is marked for removal and cannot be'
    class: engine
    title: The container is still being removed
    meaning: An earlier command or --rm is removing it.
    fix: Wait until it disappears from `docker ps -a`, and try again. If it stays for minutes, restart Docker.
    examples:
      match:
        - 'Error response from daemon: removal of container web is already in progress'

  - match: 'tried to kill container, but did not receive an exit event'
    class: engine
    title: The container does not react to being killed
    meaning: Its process is probably blocked in the kernel, often on a network mount or a device.
    check: >-
      Run `docker top CONTAINER -o pid,stat,comm`. If a process has the state D, restore the mount or device that it waits
      for. Otherwise restart Docker.
    examples:
      match:
        - 'Error response from daemon: cannot stop container: web: tried to kill container, but did not receive an exit event'

  - match:
      - 'cannot stop container: {}permission denied'
      - 'cannot kill container: {}permission denied'
      - 'could not kill{}container{}permission denied'
    class: engine
    title: The daemon may not stop the container
    meaning: AppArmor blocks the signal, usually because Docker is installed both from Snap and from a package.
    check: >-
      Run `snap list docker`. If both are installed, stop the one that does not hold your data, and reboot to reload the
      AppArmor profiles. Uninstalling the Snap deletes its data.
    examples:
      match:
        - 'Error response from daemon: cannot stop container: web: permission denied'

  - match:
      - 'unable to remove filesystem for {}: device or resource busy'
      - 'failed to remove root filesystem{}device or resource busy'
    class: engine
    title: Another process holds a mount of the container
    meaning: A process that mounts /var/lib/docker, often a monitoring agent, keeps the mount busy.
    fix: Find it with `sudo grep -l CONTAINER_ID /proc/*/mountinfo`, stop it, and try again.
    examples:
      match:
        - 'Error response from daemon: unable to remove filesystem for 4f1c2d: remove /var/lib/docker/containers/4f1c2d/shm: device or resource busy'

  - match:
      - 'image is being used by {} container {name:hex}'
      - 'container {name:hex} is using its referenced image'
    class: engine
    title: A container still uses the image
    meaning: An image cannot be removed while a container of it exists, even a stopped one.
    fix: If you no longer need that container or its files, stop it and run `docker rm {name}`. Then remove the image.
    examples:
      match:
        - 'Error response from daemon: conflict: unable to delete 9a7b (must be forced) - image is being used by stopped container 4f1c2d'

  - match: 'image is referenced in multiple repositories'
    class: engine
    title: The image has several tags
    meaning: Docker does not remove an image by its ID while several names refer to it.
    fix: Remove each tag by name with `docker rmi NAME:TAG`. `docker image ls` lists them.
    examples:
      match:
        - 'Error response from daemon: conflict: unable to delete 9a7b (must be forced) - image is referenced in multiple repositories'

  - match: 'image has dependent child images'
    class: engine
    title: Other images are built on this image
    meaning: Its layers are part of newer images.
    fix: Remove the child images first. `docker image ls -a --filter since=IMAGE` lists the candidates.
    examples:
      match:
        - 'Error response from daemon: conflict: unable to delete 9a7b (cannot be forced) - image has dependent child images'

  - match:
      - 'No such image: {image}'
      - 'An image does not exist locally with the tag: {image}'
      - '^tag does not exist: {image}'
    class: engine
    title: The image {image} is not on this host
    meaning: No local image has exactly this name and tag. A missing tag means latest.
    fix: >-
      Compare the name with `docker image ls`. Then build or pull the image, or name an existing one with `docker tag SOURCE
      {image}`.
    examples:
      match:
        - 'Error response from daemon: No such image: shop:1.0'

  - match: 'Could not find the file {path} in container'
    class: file-missing
    title: The container has no file {path}
    meaning: "`docker cp` resolves paths from the container's root, and does not expand wildcards."
    fix: Use the absolute path of one file or folder. `docker exec CONTAINER ls FOLDER` shows what is there.
    examples:
      match:
        - 'Error response from daemon: Could not find the file /app/out.txt in container web'

  - match:
      - 'docker-import-{}/json: no such file or directory'
      - '^unrecognized image format$'
      - 'invalid archive: does not contain a manifest.json'
    class: engine
    title: The archive is not a saved image
    meaning: '`docker load` reads only complete archives from `docker save`.'
    fix: >-
      Use `docker import` for an archive from `docker export`. Otherwise save the image again with `docker save -o FILE
      IMAGE`.
    examples:
      match:
        - 'open /var/lib/docker/tmp/docker-import-123/bin/json: no such file or directory'

  - match:
      - 'docker: conflicting options'
      - 'from daemon: conflicting options'
    class: setting-invalid
    title: Two options of the container exclude each other
    meaning: >-
      For example, --rm excludes --restart. A container that shares another's network cannot have its own ports, hostname or
      DNS servers.
    fix: >-
      Remove one of the two options that the message names. Set ports and DNS servers on the container that owns the network.
    examples:
      match:
        - 'docker: conflicting options: cannot specify both --restart and --rm'

  - match: 'invalid restart policy'
    class: setting-invalid
    title: The restart policy is not valid
    meaning: Docker has four restart policies.
    fix: Use "no", always, on-failure or unless-stopped.
    examples:
      match:
        - "docker: Error response from daemon: invalid restart policy: unknown policy 'unless_stopped'"

  - match:
      - 'invalid env file ({}): '
      - 'poorly formatted environment: variable'
    class: setting-invalid
    title: The env file has an invalid line
    meaning: '`docker run --env-file` accepts only NAME=value lines in UTF-8.'
    fix: Remove export and any spaces around the equals sign, and keep each value on one line.
    examples:
      match:
        - "docker: invalid env file (.env): variable 'export PORT' contains whitespaces"

  - match: '^docker: {}open {path:path}: no such file or directory'
    unless: ['/var/lib/docker']
    class: file-missing
    title: The file {path} does not exist on the host
    meaning: The client looks for files such as --env-file relative to the current folder.
    fix: Create {path}, or correct the path in the command.
    examples:
      match:
        - 'docker: open .env: no such file or directory'

  - match: '^template parsing error: '
    class: setting-invalid
    title: The --format template is not valid
    meaning: The template names a field that this object lacks, or the shell has removed its quotes.
    fix: Run the command without --format to see the fields, and put the template in single quotes.
    examples:
      match:
        - 'template parsing error: template: :1:8: executing "" at <.State.Health>: map has no entry for key "Health"'

  - match: '/docker-compose: Permission denied'
    class: engine
    title: The file docker-compose is not executable
    meaning: A downloaded program lacks the execute permission.
    fix: Run `sudo chmod +x` on that file, or use the plugin `docker compose`.
    examples:
      match:
        - 'bash: /usr/local/bin/docker-compose: Permission denied'

  - match: 'bash: !{}: event not found'
    class: setting-invalid
    title: The shell replaced an exclamation mark in the command
    meaning: Bash reads ! as a reference to its history, even inside double quotes.
    fix: Put the value that contains the exclamation mark in single quotes.
    source: https://github.com/docker-library/mysql/issues/327
    examples:
      match:
        - 'bash: !word: event not found'
