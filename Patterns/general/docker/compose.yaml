# Compose rejects the project, or cannot start it.
reported-by: compose
rules:
  - match:
      - 'no configuration file provided: not found'
      - "Can't find a suitable configuration file in this directory"
    class: file-missing
    title: Compose finds no compose file
    meaning: Neither the current folder nor a parent has compose.yaml or docker-compose.yml.
    fix: Change to the project's directory with cd, or name the file with `docker compose -f FILE`.
    examples:
      match:
        - 'no configuration file provided: not found'

  - match:
      - '^open {}compose{}.y{}ml: no such file or directory'
      - '^stat {}compose{}.y{}ml: no such file or directory'
      - '^compose file "{}" {}is invalid: {}no such file or directory'
    class: file-missing
    title: The named compose file does not exist
    meaning: The path after -f or in COMPOSE_FILE is relative to the current folder.
    fix: Correct the path, including its ending (.yml or .yaml).
    examples:
      match:
        - 'open /srv/shop/docker-compose.prod.yml: no such file or directory'

  - match:
      - '^empty compose file'
      - 'top-level object must be a mapping'
    class: setting-invalid
    title: The compose file has no content
    meaning: The file is empty, was not saved, or is not a compose file.
    fix: Save the file with a top-level `services:` key, and check that -f names the right file.
    examples:
      match:
        - 'empty compose file'

  - match:
      - '^yaml: line {:int}: '
      - '^yaml: while parsing'
      - '^yaml: while scanning'
      - 'parsing {}compose{}: yaml:'
      - 'failed to parse {}compose{}: yaml:'
      - 'go-yaml load error'
      - '^ERROR: yaml.scanner.ScannerError'
      - '^ERROR: yaml.parser.ParserError'
    class: setting-invalid
    title: The compose file is not valid YAML
    meaning: The mistake is at the line in the message, or in the block that begins there.
    fix: >-
      Check the indentation there, put a space after each colon, and quote values that contain a colon. Test the file with
      `docker compose config -q`.
    examples:
      match:
        - 'yaml: line 5: did not find expected key'

  - match:
      - '^yaml: {}found character that cannot start any token'
      - '^yaml: {}found a tab character'
      - 'go-yaml load error{}found character that cannot start any token'
    class: setting-invalid
    title: The compose file has a tab or a reserved character
    meaning: YAML does not allow tabs for indentation, or a plain value that begins with @ or %.
    fix: Replace the tabs at that line with spaces, or put the value in quotes.
    examples:
      match:
        - 'yaml: line 3: found character that cannot start any token'

  - match:
      - '^yaml: {}found unknown escape character'
      - 'go-yaml load error{}found unknown escape character'
    class: setting-invalid
    title: A backslash in the compose file starts an invalid escape
    meaning: Inside double quotes, YAML gives the backslash a special meaning.
    fix: Use single quotes, or forward slashes in paths. Write a literal dollar sign as $$.
    examples:
      match:
        - 'yaml: line 6: found unknown escape character'

  - match:
      - "^yaml: {}unknown anchor '{}' referenced"
      - 'go-yaml load error{}unknown anchor'
    class: setting-invalid
    title: The compose file uses an undefined YAML anchor
    meaning: An alias works only below its anchor, in the same file.
    fix: Define the anchor above its first use, or use extends to share settings between files.
    examples:
      match:
        - "yaml: unknown anchor 'defaults' referenced"

  - match:
      - 'Additional property {name:word} is not allowed'
      - "validating {}additional properties '{name}'{}not allowed"
      - "Unsupported config option for {}: '{name}'"
    class: setting-invalid
    title: The compose file has the unknown key {name}
    meaning: The key is misspelled, is indented at the wrong level, or needs a newer Compose.
    fix: >-
      Correct the spelling or indentation of {name}. Each service belongs below `services:`. If the key is right, upgrade
      Compose.
    examples:
      match:
        - 'validating /srv/compose.yaml: services.web Additional property port is not allowed'

  - match:
      - 'services.{:host} must be a list'
      - 'services.{:host} must be a array'
      - 'contains an invalid type, it should be an array'
    class: setting-invalid
    title: A setting in the compose file must be a list
    meaning: The setting has a single value or a mapping instead.
    fix: 'Write it as a list: each item on its own line, after a dash and a space.'
    examples:
      match:
        - 'validating /srv/compose.yaml: services.web.ports must be a list'

  - match:
      - 'services{} must be a mapping'
      - '^validating {} must be a mapping'
      - '^volumes{} must be a mapping'
      - '^networks{} must be a mapping'
    class: setting-invalid
    title: A section of the compose file must be a mapping
    meaning: The section is empty, is written as a list, or its entries are not indented below it.
    fix: 'Indent its entries below it as `name: value`, with a space after the colon and without a dash.'
    examples:
      match:
        - 'validating /srv/compose.yaml: services.web.environment must be a mapping'

  - match:
      - 'services.{:word} must be a string'
      - 'services.{:word}: unexpected type'
      - 'which is an invalid type, it should be a string'
    class: setting-invalid
    title: A value in the compose file has the wrong type
    meaning: 'YAML reads unquoted true, no, numbers and `name: value` as other types than text.'
    fix: Put the value in quotes. In an environment list, write `- NAME=value`.
    examples:
      match:
        - 'validating /srv/compose.yaml: services.web.environment.0 must be a string'

  - match:
      - 'refers to undefined volume {name}: '
      - 'Named volume "{name}:{}" is used in service'
    class: setting-invalid
    title: The compose file uses the undeclared volume {name}
    meaning: A source that does not begin with a dot or a slash is a named volume.
    fix: >-
      Declare {name} under the top-level `volumes:` key, or correct its spelling. For a folder of the project, write ./{name}.
    examples:
      match:
        - 'service "db" refers to undefined volume data: invalid compose project'

  - match:
      - 'refers to undefined network {name:host}'
      - 'uses an undefined network "{name}"'
    class: setting-invalid
    title: The compose file uses the undeclared network {name}
    meaning: Every network of a service must also be declared for the project.
    fix: 'Declare {name} under the top-level `networks:` key. Add `external: true` if another project creates it.'
    examples:
      match:
        - 'service "web" refers to undefined network backend: invalid compose project'

  - match:
      - 'refers to undefined config {name:host}'
      - 'refers to undefined secret {name:host}'
      - 'refers to undefined build secret {name:host}'
    class: setting-invalid
    title: The compose file uses the undeclared secret or config {name}
    meaning: A service can use only the secrets and configs that the project declares.
    fix: Declare {name} with its file in the top-level secrets or configs section.
    source: compose-spec/compose-go loader/validate.go @e70e961
    examples:
      match:
        - 'service "web" refers to undefined config site: invalid compose project'

  - match:
      - 'depends on undefined service'
      - 'depends on unknown service'
      - "depends on service '{}' which is undefined"
      - 'but is disabled. Can be enabled by profiles'
      - "not found for network_mode 'service:"
    class: setting-invalid
    title: A service depends on a service that is not defined
    meaning: The name is misspelled, or the service is in another file or an inactive profile.
    fix: Use the service's key, not its container_name, in depends_on. Add its file with -f, or its profile with --profile.
    examples:
      match:
        - 'service "web" depends on undefined service "db": invalid compose project'

  - match:
      - '^dependency cycle detected'
      - '^ERROR: Circular dependency between'
    class: setting-invalid
    title: Services depend on each other in a cycle
    meaning: Compose cannot decide which service to start first.
    fix: Remove one depends_on entry of the cycle, and let that service retry its connection.
    examples:
      match:
        - 'dependency cycle detected: api -> web -> api'

  - match: 'has neither an image nor a build context'
    class: setting-missing
    title: A service has neither an image nor a build
    meaning: The key is missing or wrongly indented, or an override file names a service that the main file lacks.
    fix: Add `image:` or `build:` to the service, or correct its name in the override file.
    source: compose-spec/compose-go loader/validate.go @e70e961
    examples:
      match:
        - 'service "web" has neither an image nor a build context specified: invalid compose project'

  - match:
      - '^no such service: {name}'
      - '^ERROR: No such service: {name}'
    class: setting-invalid
    title: The project has no service {name}
    meaning: Compose commands take service names, not container names.
    fix: Take the name from `docker compose config --services`, with the same -f and --profile options.
    examples:
      match:
        - 'no such service: shop-web-1'

  - match: '^no service selected'
    class: setting-invalid
    title: No service is active
    meaning: Every service belongs to a profile that is not enabled.
    fix: Choose a profile from `docker compose config --profiles`, and pass it with --profile.
    examples:
      match:
        - 'no service selected'

  - match: '^service "{name}" is not running'
    class: engine
    title: The service {name} is not running
    meaning: Its container has exited or was never started, or it runs under another project name.
    fix: Start it with `docker compose up -d {name}`. If it exits again, read `docker compose logs {name}`.
    examples:
      match:
        - 'service "web" is not running'

  - match:
      - 'required variable {name:word} is missing a value'
      - 'environment variable "{name}" required by {} is not set'
    class: setting-missing
    title: The required variable {name} is not set
    meaning: Compose takes these variables from the shell and from .env, not from a service's env_file.
    fix: Set {name} in the .env file beside the compose file, or export it in the shell.
    examples:
      match:
        - 'error while interpolating services.db.image: required variable TAG is missing a value'

  - match: 'invalid interpolation format for'
    class: setting-invalid
    title: A dollar sign in the compose file is not a valid variable
    meaning: Compose replaces variables before the container sees the value.
    fix: Write a literal dollar sign as $$. Write a variable as ${NAME} or ${NAME:-default}.
    examples:
      match:
        - 'invalid interpolation format for services.web.command.'

  - match:
      - 'env file {path:path} not found: '
      - "Couldn't find env file: {path}"
    class: file-missing
    title: The env file {path} does not exist
    meaning: Env files are usually not in version control, so a new clone lacks them.
    fix: Create {path}, from a template such as .env.example if there is one, or correct the path in env_file.
    examples:
      match:
        - 'env file /srv/shop/.env not found: stat /srv/shop/.env: no such file or directory'

  - match:
      - 'unexpected character "{}" in variable name'
      - 'line {:int}: key cannot contain a space'
      - 'failed to read {}unterminated quoted value'
    class: setting-invalid
    title: An env file has an invalid line
    meaning: 'Each line must be NAME=value or a comment that begins with #.'
    fix: >-
      Correct that line of the .env file: close its quotes, and quote values that span several lines. Save the file as UTF-8.
    examples:
      match:
        - 'failed to read /srv/shop/.env: line 3: unexpected character "/" in variable name'

  - match:
      - 'network {name} declared as external, but could not be found'
      - 'network "{name}" is declared as external, but could not be found'
    class: engine
    title: The external network {name} does not exist
    meaning: Compose does not create external networks.
    fix: 'Create the network, or start the project that creates it: `docker network create {name}`'
    examples:
      match:
        - 'network proxy declared as external, but could not be found'

  - match:
      - 'external volume "{name}" not found'
      - 'Volume {name} declared as external, but could not be found'
    class: engine
    title: The external volume {name} does not exist
    meaning: >-
      Compose does not create external volumes. A new volume is empty, so first look for your data under another name in
      `docker volume ls`.
    fix: 'Create the volume, or start the project that creates it: `docker volume create {name}`'
    examples:
      match:
        - 'external volume "data" not found'

  - match: 'network {name} was found but has incorrect label'
    class: engine
    title: The network {name} belongs to something else
    meaning: A network of this name was created by hand or by another project.
    fix: "Declare it with `external: true`, or give this project's network another name."
    examples:
      match:
        - 'network backend was found but has incorrect label com.docker.compose.network set to ""'

  - match: 'Network "{}" needs to be recreated'
    class: engine
    title: The settings of a network have changed
    meaning: An existing network cannot be changed. Compose v1 also reports this by mistake with current engines.
    fix: Use `docker compose` instead of docker-compose. If the error remains, give the network a new name in the compose file.
    examples:
      match:
        - 'ERROR: Network "shop_default" needs to be recreated - option "com.docker.network.enable_ipv6" has changed'

  - match:
      - 'dependency failed to start: container {name} is unhealthy'
      - '^container {name:host} is unhealthy$'
      - 'ERROR: for {}Container "{name}" is unhealthy'
    class: not-ready-yet
    title: The dependency {name} is unhealthy
    meaning: Its health check failed, so Compose did not start the services that wait for it.
    check: >-
      Read `docker logs {name}` and `docker inspect --format '{{json .State.Health}}' {name}`. If the healthcheck command
      itself fails, correct it. If the service was still starting, raise its start_period.
    examples:
      match:
        - 'dependency failed to start: container shop-db-1 is unhealthy'

  - match: 'dependency failed to start: container {name} exited'
    class: engine
    title: The dependency {name} has exited
    meaning: It stopped before it became healthy, so Compose did not start the services that wait for it.
    check: >-
      Find out why with `docker logs {name}`. If it is a job that should exit, wait for it with the condition
      service_completed_successfully.
    examples:
      match:
        - 'dependency failed to start: container shop-db-1 exited (1)'

  - match: 'container {} has no healthcheck configured'
    class: setting-missing
    title: A dependency has no health check
    meaning: The condition service_healthy needs a health check.
    fix: Add a healthcheck to that service, or use the condition service_started.
    examples:
      match:
        - 'dependency failed to start: container shop-db-1 has no healthcheck configured'

  - match: 'service "{name}" didn''t complete successfully'
    class: engine
    title: The job {name} failed
    meaning: Other services wait for it to exit with status 0.
    check: Read its error with `docker compose logs {name}`.
    examples:
      match:
        - 'service "migrate" didn''t complete successfully: exit 1'

  - match:
      - '^{:host} hook exited with status'
      - 'service "{}" pre_start{}exited with code'
    class: engine
    title: A lifecycle hook of a service failed
    meaning: Compose stops when the command of a hook fails.
    check: Run the hook's command with `docker compose run --rm SERVICE COMMAND` to see its error.
    examples:
      match:
        - 'web hook exited with status 1'

  - match: 'healthcheck.test must start either by'
    class: setting-invalid
    title: A health check has the wrong form
    meaning: The first item of the list says how the check is run.
    fix: Begin the list with "CMD", or write the test as one string.
    source: compose-spec/compose-go loader/validate.go @e70e961
    examples:
      match:
        - 'healthcheck.test must start either by "CMD", "CMD-SHELL" or "NONE"'

  - match:
      - 'declares mutually exclusive `network_mode` and `networks`'
      - "'network_mode' and 'networks' cannot be combined"
    class: setting-invalid
    title: A service has both network_mode and networks
    meaning: A service that shares another network stack cannot join networks of its own.
    fix: Remove either network_mode or networks from the service.
    source: compose-spec/compose-go loader/validate.go @e70e961
    examples:
      match:
        - 'service web declares mutually exclusive `network_mode` and `networks`: invalid compose project'

  - match: 'network_mode is incompatible with port_bindings'
    class: setting-invalid
    title: A service on the host's network publishes ports
    meaning: With the host's network, the program listens on the host directly.
    fix: Remove either ports or network_mode from the service.
    examples:
      match:
        - 'docker.errors.InvalidArgument: network_mode is incompatible with port_bindings'

  - match:
      - "can't set container_name and {} as container name must be unique"
      - 'container name "{}" is already in use by service'
      - 'Docker requires each container to have a unique name'
    class: setting-invalid
    title: Several containers would have the same name
    meaning: A container_name can belong to only one container.
    fix: Remove container_name, so that Compose names each container. Other services still reach it by its service name.
    source: compose-spec/compose-go loader/validate.go @e70e961
    examples:
      match:
        - "services.web: can't set container_name and scale as container name must be unique: invalid compose project"

  - match: "can't set distinct values on"
    class: setting-invalid
    title: A limit is set twice with different values
    meaning: Both keys control the same setting.
    fix: Keep only one of the two keys that the message names.
    source: compose-spec/compose-go loader/validate.go @e70e961
    examples:
      match:
        - "services.web: can't set distinct values on 'mem_limit' and 'deploy.resources.limits.memory': invalid compose project"

  - match: 'healthcheck.{}missing unit in duration'
    class: setting-invalid
    title: A duration in the compose file has no unit
    meaning: Durations are not plain numbers.
    fix: Add a unit, as in 10s or 1m30s.
    examples:
      match:
        - 'error decoding ''services[db].healthcheck.interval'': time: missing unit in duration "10"'

  - match:
      - 'invalid project name "{}": must'
      - '^project name must not be empty'
    class: setting-invalid
    title: The project name is not valid
    meaning: The name comes from -p, COMPOSE_PROJECT_NAME, the name key or the folder.
    fix: >-
      Set a name of lowercase letters, digits, hyphens and underscores. For an existing project, use its name from `docker
      compose ls -a`, so that it finds its volumes.
    examples:
      match:
        - 'invalid project name "My Shop": must consist only of lowercase alphanumeric characters, hyphens, and underscores'

  - match: 'cannot extend service "{}" in '
    class: setting-invalid
    title: The service to extend was not found
    meaning: The file that extends refers to does not define that service.
    fix: Correct service and file under extends.
    examples:
      match:
        - 'cannot extend service "web" in /srv/compose.yaml: service "base" not found'

  - match:
      - "KeyError: 'ContainerConfig'"
      - "^ERROR: for {}'ContainerConfig'"
      - "kwargs_from_env() got an unexpected keyword argument 'ssl_version'"
      - 'Version in "{}" is unsupported'
      - 'Invalid top-level property "name"'
      - '''name'' does not match any of the regexes'
      - '''include'' does not match any of the regexes'
    class: engine
    title: The old docker-compose does not work with this system
    meaning: Compose v1 is no longer maintained, and fails with current engines, libraries and compose files.
    fix: 'Upgrade to Compose v2 or later: install docker-compose-plugin from Docker''s package repository, and run `docker compose` with a space.'
    examples:
      match:
        - "KeyError: 'ContainerConfig'"
        - |
          ERROR: The Compose file './docker-compose.yml' is invalid because:
          'name' does not match any of the regexes: '^x-'

  - match: 'Not supported URL scheme http+docker'
    class: engine
    title: The Python client of Docker is too old for requests
    meaning: The package requests 2.32 broke older versions of the package docker, which Compose v1 uses.
    fix: Run `docker compose` instead of docker-compose. In your own code, upgrade the Python package docker to 7.1 or later.
    examples:
      match:
        - 'docker.errors.DockerException: Error while fetching server API version: Not supported URL scheme http+docker'

  - match: 'An HTTP request took too long to complete'
    class: engine
    title: The daemon answered Compose too slowly
    meaning: Compose v1 gives up after 60 seconds when the daemon is overloaded.
    fix: Check the host's memory and disk load. Use `docker compose`, or raise COMPOSE_HTTP_TIMEOUT.
    examples:
      match:
        - 'ERROR: An HTTP request took too long to complete. Retry with --verbose to obtain debug information.'

  - match:
      - '^line {:int}: mapping key "{name}" already defined at line'
      - 'failed to parse {}mapping key "{name}" already defined'
    class: setting-invalid
    title: The YAML file has the key {name} twice
    meaning: A key can appear only once in a block. Wrong indentation can also join two services.
    fix: Merge the two {name} entries into one, or correct the indentation of the duplicate.
    examples:
      match:
        - 'line 9: mapping key "ports" already defined at line 5'

  - match:
      - 'Invalid top-level property "{name}"'
      - '''{name}'' does not match any of the regexes: ''^x-'''
    unless: ["'name' does not", "'include' does not"]
    class: setting-invalid
    title: The compose file has the unknown top-level key {name}
    meaning: Only sections such as services, networks and volumes may begin at the left margin.
    fix: If {name} is a service, indent it below `services:`. Otherwise correct its spelling, or upgrade Compose.
    source: https://github.com/Mintplex-Labs/anything-llm/issues/466
    examples:
      match:
        - 'Invalid top-level property "web". Valid top-level sections for this Compose file are: version, services'

  - match:
      - 'services.{name:word} contains an invalid type, it should be a number'
      - 'services.{name:word} contains an invalid type, it should be a string'
    class: setting-invalid
    title: An entry of {name} has the wrong form
    meaning: >-
      YAML reads an entry with a space after its colon as a mapping. An unset variable leaves an entry incomplete.
    fix: >-
      Write each entry in quotes and without spaces, such as "8080:80" or "./src:/app", and set the variables that it
      uses.
    source: https://github.com/docker/compose/issues/7421
    examples:
      match:
        - 'services.web.ports contains an invalid type, it should be a number, or an object'
