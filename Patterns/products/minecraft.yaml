product: minecraft
images: [itzg/minecraft-server]
ready:
  - 'For help, type "help"'
  - 'Server started.'
refuses:
  - says: 'Please accept the Minecraft EULA at'
    class: setting-missing
    object: EULA
    means: The licence was not accepted.
    fix: Set EULA to "TRUE" in quotes.
    source: itzg/docker-minecraft-server scripts/start-configuration @f61f7219
  - says: 'Initial RCON password file {path} does not seems to exist.'
    class: file-missing
    object: '{path}'
    means: The secret is not mounted.
    fix: Mount {path}.
    source: itzg/docker-minecraft-server scripts/start-configuration @f61f7219
  - says: "Invalid TYPE: '{type}'"
    class: setting-invalid
    object: TYPE
    means: The kind of server is unknown.
    fix: Use one of the list that follows.
    source: itzg/docker-minecraft-server scripts/start-configuration @f61f7219
  - says: 'Failed to install vanilla Minecraft version {version}'
    class: setting-invalid
    object: VERSION
    means: The version does not exist, or the download failed.
    fix: Correct VERSION; check the network.
    source: itzg/docker-minecraft-server scripts/start-deployVanilla @f61f7219
  - says: 'World file/directory {path} is missing'
    class: file-missing
    object: '{path}'
    means: The world to begin with is not there.
    fix: Mount it or correct WORLD.
    source: itzg/docker-minecraft-server scripts/start-setupWorld @f61f7219
  - says: 'could not locate path that contains java'
    class: start-command-broken
    object: PATH
    means: The host's tool overwrites PATH.
    fix: Remove PATH from the environment.
    source: itzg/docker-minecraft-server scripts/start-configuration @f61f7219
  - says: '**** FAILED TO BIND TO PORT!'
    class: port-taken
    object: '25565'
    means: Port 25565 is already in use.
    fix: Stop the other server; leave SERVER_IP empty.
    source: seen in public reports
  - says: 'session.lock: already locked (possibly by other Minecraft instance?)'
    class: data-locked
    object: /data/world/session.lock
    means: Two servers use the same world.
    fix: Run only one.
    source: seen in public reports
  - says: 'has been compiled by a more recent version of the Java Runtime'
    class: protocol-mismatch
    object: java
    means: The server or a plugin needs a newer Java than the one in the image.
    fix: Use the image tag with the right Java, for instance itzg/minecraft-server:java21.
    source: seen in public reports
  - says: 'java.lang.OutOfMemoryError: Java heap space'
    class: out-of-memory
    object: MEMORY
    means: The heap is too small for the world and its mods.
    fix: Set MEMORY=4G and a memory limit that is at least 1 GB higher.
    source: seen in public reports
harmless:
  - says: 'Changing ownership of /data to'
    why: Normal.
  - says: "Can't keep up! Is the server overloaded?"
    why: It is slow for a moment.
  - says: 'SERVER IS RUNNING IN OFFLINE/INSECURE MODE'
    why: online-mode is off; that is a choice.
  - says: 'Ambiguity between arguments'
    why: Ordinary at the start.
  - says: 'Advanced terminal features are not available in this environment'
    why: Ordinary in a container.
data:
  - {path: /data, note: 'uid: 1000 (UID)'}
