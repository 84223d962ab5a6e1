product: neo4j
images: [neo4j, bitnami/neo4j]
image-names: [neo4j]
repository: https://github.com/neo4j/neo4j
data:
  - {path: /data, uid: 7474, store: true, volume: true}
  - {path: /logs, uid: 7474}
  - {path: /plugins, uid: 7474, read: true}
rules:
  - role: ready
    match:
      - 'INFO  Started.'
      - 'Remote interface available at http'
      - 'Bolt enabled on'
  - match: 'Invalid value for password. The minimum password length is 8 characters.'
    class: setting-invalid
    object: NEO4J_AUTH
    meaning: The password in NEO4J_AUTH is too short.
    fix: Use neo4j/ followed by a password of at least 8 characters.
    versions: ">=5"
    source: neo4j/docker-neo4j docker-image-src/5/coredb/docker-entrypoint.sh @9df98ef9
    examples:
      match:
        - |
          neo4j-1  | Invalid value for password. The minimum password length is 8 characters.
          neo4j-1 exited with code 1
  - match: "Invalid value for password. It cannot be 'neo4j', which is the default."
    class: setting-invalid
    object: NEO4J_AUTH
    meaning: The password may not be the default one.
    fix: Choose another password.
    source: neo4j/docker-neo4j docker-image-src/3.0/docker-entrypoint.sh @9df98ef9
  - match: 'Invalid admin username, it must be neo4j.'
    class: setting-invalid
    object: NEO4J_AUTH
    meaning: The part before the slash must be neo4j.
    fix: Write neo4j/password; make other users later in the database.
    source: neo4j/docker-neo4j docker-image-src/4.4/coredb/docker-entrypoint.sh @9df98ef9
  - match: "Invalid value for NEO4J_AUTH: '{value}'"
    class: setting-invalid
    object: NEO4J_AUTH
    meaning: The value does not have the form user/password.
    fix: Set NEO4J_AUTH to neo4j/ followed by your password.
    source: neo4j/docker-neo4j docker-image-src/2.3/docker-entrypoint.sh @9df98ef9
    examples:
      match:
        - |
          neo4j-1  | Invalid value for NEO4J_AUTH: 'neo4j'
          neo4j-1 exited with code 1
  - match: 'Folder {path} is not accessible for user:'
    class: path-not-permitted
    object: '{path}'
    meaning: The user that the container runs as may not use a mounted folder.
    fix: Change the owner of the folder mounted at {path} to the user set in user:, or to uid 7474 if none is set.
    source: neo4j/docker-neo4j docker-image-src/common/utilities.sh @9df98ef9
    examples:
      match:
        - |
          neo4j-1  | Folder /data is not accessible for user: 7474 or group 7474
          neo4j-1 exited with code 1
  - match: 'Store and its lock file has been locked by another process: {path}. Please ensure'
    class: data-locked
    object: store_lock
    meaning: Another container has the database open, or the folder cannot be written.
    fix: Use one container per volume; correct the owner (uid 7474).
    source: neo4j/docker-neo4j#199; neo4j/docker-neo4j docker-image-src/5/coredb/Dockerfile-trixie @9df98ef9
  - match: 'Neo4j is already running (pid:{pid}).'
    class: data-locked
    object: '{pid}'
    meaning: A pid file remained after a hard stop, or a second start was tried inside the container.
    fix: 'Do not run neo4j start by docker exec. If the container does not start, give it a longer stop_grace_period and recreate it: `docker compose -f {compose-file} up -d --no-deps --force-recreate {service}`'
    source: neo4j/docker-neo4j#362
  - match: 'Unrecognized setting. No declared setting with name: {setting}'
    class: setting-invalid
    object: '{setting}'
    meaning: A variable NEO4J_... became a setting that this version does not know; from 5 on it refuses to start. A link-style variable such as NEO4J_PORT of another system does that too.
    fix: 'Correct or remove the setting. In variable names, _ stands for a dot and __ for an underscore.'
    versions: ">=5"
    source: neo4j/neo4j Config.java
    examples:
      match:
        - 'ERROR Unrecognized setting. No declared setting with name: dbms.memory.heap'
  - match: 'No compatible "{plugin}" plugin found for Neo4j {version}'
    class: module-missing
    object: '{plugin}'
    meaning: The plugin has no release for this version.
    fix: Choose another image version or mount the jar yourself.
    source: neo4j/docker-neo4j docker-image-src/4.4/coredb/docker-entrypoint.sh @9df98ef9
  - match: 'could not query {url} for plugin compatibility information.'
    class: name-not-resolved
    object: '{url}'
    meaning: NEO4J_PLUGINS needs the internet at each start.
    fix: Download the plugins yourself and mount them in /plugins, or let the container reach {url}.
    source: neo4j/docker-neo4j docker-image-src/4.4/coredb/docker-entrypoint.sh @9df98ef9
    examples:
      match:
        - |
          neo4j-1  | ERROR: could not query https://example.org/versions.json for plugin compatibility information.
          neo4j-1 exited with code 1
  - match: 'NEO4JLABS_PLUGINS has been renamed to NEO4J_PLUGINS since Neo4j 5.0.0.'
    role: noise
    meaning: The old name still works for now.
  - match: 'Some files inside "{}" are not writable from inside container. Changing folder owner to'
    role: noise
    meaning: The image corrects the folder's owner automatically.
  - match: 'You may need to add {} to the {} setting in your configuration file.'
    role: noise
    meaning: Hint for plugins when you have your own settings.
  - match: Folder mounted to "{}" is not writable from inside container. Changing folder owner to
    role: noise
    meaning: The image corrects the folder's owner automatically.
