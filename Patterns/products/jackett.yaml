product: jackett
images: [lscr.io/linuxserver/jackett, linuxserver/jackett, ghcr.io/hotio/jackett]
repository: https://github.com/Jackett/Jackett
data:
  - {path: /config, note: 'uid: PUID'}
rules:
  - match: 'Jackett startup finished in'
    role: ready
  - match: 'Address already in use: Most likely Jackett is already running.'
    class: port-taken
    object: '9117'
    meaning: Port 9117 is already in use in this network namespace.
    fix: Use a different port for each application that shares the network namespace.
    source: Jackett/Jackett src/Jackett.Server/Program.cs @7911696c
    examples:
      match:
        - |
          jackett-1  | Address already in use: Most likely Jackett is already running.
          jackett-1 exited with code 1
  - match: 'Could not create settings directory. {cause}'
    class: path-not-permitted
    object: /config
    meaning: The folder of the settings cannot be created.
    fix: 'Make PUID:PGID the owner of the host folder mounted at /config.'
    source: Jackett/Jackett src/Jackett.Common/Services/ConfigurationService.cs @7911696c
    examples:
      match:
        - |
          jackett-1  | Could not create settings directory. Access to the path '/config/Jackett' is denied.
          jackett-1 exited with code 1
  - match: 'Error writing config file {file}'
    class: path-not-permitted
    object: '{file}'
    meaning: The settings cannot be saved.
    fix: Make the container's user the owner of this file's folder, and check that the disk has free space.
    source: Jackett/Jackett src/Jackett.Common/Services/ConfigurationService.cs @7911696c
    examples:
      match:
        - |
          jackett-1  | Error writing config file /config/Jackett/ServerConfig.json
  - match: 'Error while loading Cardigann definitions: {cause}'
    class: file-missing
    object: Definitions
    meaning: The indexer definitions cannot be read.
    fix: Do not mount over the program's folder, and pull the image again.
    source: Jackett/Jackett src/Jackett.Common/Services/IndexerManagerService.cs @7911696c
  - match: 'Rejected a request to {} which is unconfigured.'
    role: noise
    meaning: An application asked for an indexer that is not set up; Jackett itself works.
  - match: 'Error while reading the Docker cgroup file.'
    role: noise
    meaning: The file is only used to detect whether Jackett runs in Docker.
