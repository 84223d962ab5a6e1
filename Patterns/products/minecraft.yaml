product: minecraft
images: [itzg/minecraft-server]
repository: https://github.com/itzg/docker-minecraft-server
data:
  - {path: /data, note: 'uid: 1000 (UID)'}
rules:
  - role: ready
    match:
      - 'For help, type "help"'
      - 'Server started.'
  - match: 'Please accept the Minecraft EULA at'
    class: setting-missing
    object: EULA
    meaning: The licence was not accepted.
    fix: Set EULA to "TRUE" in quotes.
    source: itzg/docker-minecraft-server scripts/start-configuration @f61f7219
  - match: 'Initial RCON password file {path} does not seems to exist.'
    class: file-missing
    object: '{path}'
    meaning: The secret is not mounted.
    fix: Mount {path}.
    source: itzg/docker-minecraft-server scripts/start-configuration @f61f7219
  - match: "Invalid TYPE: '{type}'"
    class: setting-invalid
    object: TYPE
    meaning: The kind of server is unknown.
    fix: Use one of the types listed next in the log.
    source: itzg/docker-minecraft-server scripts/start-configuration @f61f7219
    examples:
      match:
        - |
          minecraft-1  | Invalid TYPE: 'PAPERMC'
          minecraft-1 exited with code 1
  - match: 'Failed to install vanilla Minecraft version {version}'
    class: setting-invalid
    object: VERSION
    meaning: The version does not exist, or the download failed.
    fix: Correct VERSION; check the network.
    source: itzg/docker-minecraft-server scripts/start-deployVanilla @f61f7219
  - match: 'World file/directory {path} is missing'
    class: file-missing
    object: '{path}'
    meaning: The initial world is missing.
    fix: Mount it or correct WORLD.
    source: itzg/docker-minecraft-server scripts/start-setupWorld @f61f7219
  - match: 'could not locate path that contains java'
    class: start-command-broken
    object: PATH
    meaning: The host's tool overwrites PATH.
    fix: Remove PATH from the environment.
    source: itzg/docker-minecraft-server scripts/start-configuration @f61f7219
  - match: '**** FAILED TO BIND TO PORT!'
    class: port-taken
    object: '25565'
    meaning: Port 25565 is already in use.
    fix: Stop the other server; leave SERVER_IP empty.
    source: seen in public reports
  - match: 'session.lock: already locked (possibly by other Minecraft instance?)'
    class: data-locked
    object: /data/world/session.lock
    meaning: Two servers use the same world.
    fix: Run only one.
    source: seen in public reports
  - match: 'has been compiled by a more recent version of the Java Runtime'
    class: protocol-mismatch
    object: java
    meaning: The server or a plugin needs a newer Java than the one in the image.
    fix: Use the image tag with the right Java, for instance itzg/minecraft-server:java21.
    source: seen in public reports
  - match: 'java.lang.OutOfMemoryError: Java heap space'
    class: out-of-memory
    object: MEMORY
    meaning: The heap is too small for the world and its mods.
    usual-fix: true
    fix: Set MEMORY=4G and a memory limit that is at least 1 GB higher.
    source: seen in public reports
  - match: 'Changing ownership of /data to'
    role: noise
    meaning: Normal.
  - match: "Can't keep up! Is the server overloaded?"
    role: noise
    meaning: The server is lagging temporarily.
  - match: 'SERVER IS RUNNING IN OFFLINE/INSECURE MODE'
    role: noise
    meaning: online-mode is turned off in the configuration.
  - match: 'Ambiguity between arguments'
    role: noise
    meaning: Normal at the start.
  - match: 'Advanced terminal features are not available in this environment'
    role: noise
    meaning: Normal in a container.
