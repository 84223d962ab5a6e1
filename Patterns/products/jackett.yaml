product: jackett
images: [lscr.io/linuxserver/jackett, linuxserver/jackett, ghcr.io/hotio/jackett]
data:
  - {path: /config, note: 'uid: PUID'}
rules:
  - match: 'Jackett startup finished in'
    role: ready
  - match: 'Address already in use: Most likely Jackett is already running.'
    class: port-taken
    object: '9117'
    meaning: Port 9117 is already in use in this network namespace.
    fix: Give each application of a shared network its own port.
    source: Jackett/Jackett src/Jackett.Server/Program.cs @7911696c
  - match: 'Could not create settings directory. {cause}'
    class: path-not-permitted
    object: /config
    meaning: The folder of the settings cannot be made.
    fix: 'Give the host folder of /config to PUID:PGID.'
    source: Jackett/Jackett src/Jackett.Common/Services/ConfigurationService.cs @7911696c
  - match: 'Error writing config file {file}'
    class: path-not-permitted
    object: '{file}'
    meaning: The settings cannot be saved.
    fix: Give the folder of this file to the user of the container, and check that the disk has room.
    source: Jackett/Jackett src/Jackett.Common/Services/ConfigurationService.cs @7911696c
  - match: 'Error while loading Cardigann definitions: {cause}'
    class: file-missing
    object: Definitions
    meaning: The descriptions of the indexers cannot be read.
    fix: Do not mount over the program's folder, and pull the image again.
    source: Jackett/Jackett src/Jackett.Common/Services/IndexerManagerService.cs @7911696c
  - match: 'Rejected a request to {} which is unconfigured.'
    role: noise
    meaning: An application asked for an indexer that is not set up; Jackett itself works.
  - match: 'Error while reading the Docker cgroup file.'
    role: noise
    meaning: It only tells whether it runs in Docker.
