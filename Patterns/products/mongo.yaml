product: mongo
images: [mongo, mongodb/mongodb-community-server, mongodb/mongodb-atlas-local, bitnami/mongodb, bitnamilegacy/mongodb, percona/percona-server-mongodb]
image-names: [mongo, mongodb]
repository: https://github.com/docker-library/mongo
data:
  - {path: /data/db, uid: mongodb, store: true, volume: true, option: [--dbpath]}
  - {path: /data/configdb, uid: mongodb, note: 'only used by config servers, but an anonymous volume is made for it'}
  - {path: /bitnami/mongodb, uid: 1001, of: bitnami, store: true}
rules:
  - match: 'waiting for connections on port'
    role: ready
  - match: 'UPGRADE PROBLEM: Found an invalid featureCompatibilityVersion document'
    class: data-version
    object: featureCompatibilityVersion
    meaning: The data was last used by a version more than one major release away; the line names the version that was found and those that are supported.
    fix: >-
      Stop the server, copy the volume, and go back to the image of the version that was found. Then upgrade one major
      version at a time, and after each step run setFeatureCompatibilityVersion with that version. Deleting the volume
      loses the data.
    source: docker-library/mongo#557; MongoDB manual, Upgrade a Standalone to 6.0
    examples:
      match:
        - |
          mongo-1  | UPGRADE PROBLEM: Found an invalid featureCompatibilityVersion document
          mongo-1 exited with code 1
  - match: 'MongoDB 5.0+ requires a CPU with AVX support, and your current system does not appear to have that!'
    class: wrong-platform
    object: AVX
    meaning: The processor, or the CPU type given to the virtual machine, lacks AVX; the server then dies with Illegal instruction (exit code 132) and no further message.
    fix: Use mongo:4.4, or set the CPU type of the virtual machine to host.
    versions: ">=5.0"
    source: docker-library/mongo 7.0/docker-entrypoint.sh @2c69a57b
  - match: 'MongoDB requires ARMv8.2-A or higher, and your current system does not appear to implement any of the common features for that!'
    class: wrong-platform
    object: ARMv8.2-A
    meaning: The board is too old (Raspberry Pi 4 and before).
    fix: Use mongo:4.4.18 or an unofficial build.
    versions: ">=4.4.19"
    source: docker-library/mongo 7.0/docker-entrypoint.sh @2c69a57b
  - match: "missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'"
    class: setting-missing
    object: MONGO_INITDB_ROOT_PASSWORD
    meaning: Only one of the two variables for the first user is set.
    fix: Set both or none; look for an .env value that came out empty.
    source: docker-library/mongo 7.0/docker-entrypoint.sh @2c69a57b
  - match: 'BadValue: security.keyFile is required when authorization is enabled with replica sets'
    class: setting-missing
    object: security.keyFile
    meaning: '--replSet together with a root user (or --auth) needs a key file that members share, also for a single member.'
    fix: Mount a key file and add --keyFile to command:.
    source: docker-library/mongo#475
  - match: 'permissions on {keyfile} are too open'
    class: path-not-permitted
    object: '{keyfile}'
    meaning: The key file may be read by group or others.
    fix: On the host, set mode 400 on the file and make the container's user (999 in the official image) its owner. On Windows, copy it in an entrypoint script, because bind mounts cannot keep file modes.
    source: docker-library/mongo#636
    examples:
      match:
        - |
          mongo-1  | permissions on /etc/mongo/keyfile are too open
          mongo-1 exited with code 1
  - match: 'Error reading file {keyfile}: Permission denied'
    class: path-not-permitted
    object: '{keyfile}'
    meaning: The key file belongs to another user.
    fix: On the host, make the container's user (999 in the official image) the owner of the file mounted at {keyfile}.
    source: docker-library/mongo#88
    examples:
      match:
        - |
          mongo-1  | Error reading file /etc/mongo/keyfile: Permission denied
          mongo-1 exited with code 1
  - match: 'DBPathInUse: Unable to create/open the lock file: {path} ('
    class: data-locked
    object: '{path}/mongod.lock'
    meaning: 'The lock file cannot be opened: wrong owner of the folder (reason Permission denied) or a second server on the same volume.'
    fix: Let only one container mount the folder. If the reason is Permission denied, make the container's user (999 in the official image) its owner.
    source: mongodb/mongo storage_engine_lock_file_posix.cpp
    examples:
      match:
        - |
          mongo-1  | DBPathInUse: Unable to create/open the lock file: /data/db/mongod.lock (Permission denied).
          mongo-1 exited with code 1
  - match: 'DBPathInUse: Unable to lock the lock file: {path}/mongod.lock ('
    class: data-locked
    object: '{path}/mongod.lock'
    meaning: Another mongod holds the data folder.
    fix: Stop the other container that mounts the volume.
    source: mongodb/mongo storage_engine_lock_file_posix.cpp
  - match: 'Attempted to create a lock file on a read-only directory: {path}'
    class: path-not-permitted
    object: '{path}'
    meaning: The data folder cannot be written.
    fix: >-
      MongoDB needs a writable data folder. If its mount is writable, make the container's user the owner: `docker
      compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 999:999 /data/db`
    source: mongodb/mongo storage_engine_lock_file_posix.cpp; docker-library/mongo Dockerfile-linux.template @2c69a57b
    examples:
      match:
        - |
          mongo-1  | IllegalOperation: Attempted to create a lock file on a read-only directory: /data/db
          mongo-1 exited with code 1
  - match: 'unexpected "js-yaml.js" output while parsing config:'
    class: setting-invalid
    meaning: The mounted mongod.conf is not valid YAML.
    fix: Correct the file (spaces, no tabs).
    source: docker-library/mongo 7.0/docker-entrypoint.sh @2c69a57b
  - match: 'WiredTiger.wt: handle-open: open: Operation not permitted'
    class: path-not-permitted
    object: /data/db
    meaning: The data folder is on a disk where the server may not open its files, as with a folder shared from Windows or macOS.
    fix: >-
      Keep the data in a named volume instead of that folder. A new volume starts empty, so stop the container and copy
      any existing files into it.
    source: cve-search/CVE-Search-Docker#37
    examples:
      match:
        - |
          mongo-1  | WiredTiger.wt: handle-open: open: Operation not permitted
          mongo-1 exited with code 1
  - match: '"msg":"Authentication failed"'
    class: wrong-credentials
    object: MONGO_INITDB_ROOT_PASSWORD
    meaning: A client sent a user name or password that is not in this database.
    fix: 'MONGO_INITDB_ROOT_PASSWORD only applies on an empty volume: use the old password, or change it with db.changeUserPassword(). The client also needs the right authSource.'
    source: mongodb/mongo
  - match: 'WT_PANIC: WiredTiger library panic'
    class: data-damaged
    object: /data/db
    meaning: 'The storage engine hit an unrecoverable error; the lines before say which: a full disk, a damaged file or too many open files.'
    fix: >-
      Read the lines before, and check disk space and owner. Stop the server and copy the volume before you try any
      repair. A member of a replica set can sync from a healthy one. Only if no intact copy is left, restore a backup;
      changes since the backup are lost.
    replaces-data: true
    source: seen in public reports; MongoDB manual, Recover a Standalone after an Unexpected Shutdown
    examples:
      match:
        - |
          mongo-1  | WT_PANIC: WiredTiger library panic
          mongo-1 exited with code 1
      no-match:
        - 'WT_PANIC: WiredTiger library panic: No space left on device'
  - match: 'Our replica set config is invalid or we are not a member of it'
    class: cluster-membership
    object: rs.initiate
    meaning: This server's host name has changed since it was added to the replica set.
    fix: Give the container the host name that the replica set configuration has for it.
    source: seen in public reports
  - match: 'Could not find host matching read preference'
    class: cluster-membership
    object: replica set
    meaning: No server of the set is the primary at the moment.
    fix: Look at rs.status() and start the missing members; a majority must be running.
    source: seen in public reports
    examples:
      match:
        - |
          mongo-1  | Could not find host matching read preference { mode: "primary" } for set rs0
  - match: 'NonExistentPath: Data directory {path} not found.'
    class: file-missing
    object: '{path}'
    meaning: The folder that --dbpath or storage.dbPath names is not in the container.
    fix: Mount the volume with the data at {path}, or set the option to the path where it is mounted.
    source: output of MongoDB 8.3.7
  - match: 'Collection [local.oplog.rs] not found'
    class: cluster-membership
    object: replSet
    meaning: The server was started as a member of a replica set, but belongs to none yet. It accepts no writes.
    fix: For a new replica set, run rs.initiate() on one member only. If the set exists, add this server with rs.add() on its primary.
    source: output of MongoDB 8.3.7
  - match: 'Sessions collection is not set up; waiting until next sessions'
    role: noise
    meaning: It is created a little after the first start.
  - match: "initdb logs cannot write to '{}', so they are in '{}' instead"
    role: noise
    meaning: The first start writes its log to a file.
  - match: 'MongoDB init process complete; ready for start up.'
    role: noise
    meaning: Initialisation has finished. The server starts only after this line, so it may not be accepting connections yet.
  - match: 'Detected unclean shutdown - Lock file is not empty'
    role: noise
    meaning: The server was killed last time and recovers automatically.
  - match: 'Access control is not enabled for the database'
    role: noise
    meaning: No password is set; that is a choice, not a fault.
  - match: 'Using the XFS filesystem is strongly recommended'
    role: noise
    meaning: A performance hint.
  - match: 'vm.max_map_count is too low'
    role: noise
    meaning: A warning here; the server runs.
  - match: 'Connection ended'
    role: noise
    meaning: A client closed its connection.
  - match: "We suggest setting it to 'never'"
    role: noise
    meaning: A performance hint.
  - match: 'Soft rlimits for open file descriptors too low'
    role: noise
    meaning: Only a recommendation; the server still runs.
  - match: 'MongoDB cannot start: Linux kernel versions 6.19 and newer has a known incompatibility'
    class: wrong-platform
    meaning: MongoDB 8 and later refuse to start on Linux 6.19 to 7.0.13, where their memory allocator can crash.
    fix: >-
      Update the host's kernel to 7.0.14 or later and pull the newest image of the same MongoDB series, or boot a kernel
      before 6.19. Do not start an older MongoDB on this data.
    versions: ">=8.0"
    source: MongoDB manual, Release Notes for MongoDB 8.0; SERVER-121912; the wording is from public reports
    examples:
      match:
        - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"F","c":"CONTROL","id":12257600,"ctx":"main","msg":"MongoDB cannot start: Linux kernel versions 6.19 and newer has a known incompatibility with this version of MongoDB."}'

  - id: mongodb/already-running
    title: 'Another MongoDB uses the data directory'
    severity: error
    match:
      - 'Unable to lock the lock file'
    in: text
    source: 'mongodb/mongo src/mongo'
    examples:
      match:
        - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "E", "c": "STORAGE", "id": 20557, "ctx": "initandlisten", "msg": "DBException in initAndListen, terminating", "attr": {"error": "DBPathInUse: Unable to lock the lock file: /data/db/mongod.lock (Resource temporarily unavailable). Another mongod instance is already running on the /data/db directory"}}'
      no-match:
        - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"I","c":"CONTROL","id":23403,"ctx":"initandlisten","msg":"Build Info"}'

  - id: mongodb/auth-failed
    title: 'MongoDB refuses a login, or requires one'
    severity: error
    match:
      - 'MongoServerError: Authentication failed'
      - 'bad auth : Authentication failed'
      - 'AuthenticationFailed: SCRAM authentication failed'
      - 'pymongo.errors.OperationFailure: Authentication failed'
      - 'UserNotFound: Could not find user'
      - match: 'requires authentication'
        class: wrong-credentials
        any-program: true
    in: text
    fix: >-
      Give the client the user and password that the database has stored. For the root user, add authSource=admin to
      its address.
    source: 'mongodb/mongo src/mongo'
    examples:
      match:
        - 'MongoServerError: Authentication failed.'
        - 'MongoServerError: bad auth : Authentication failed'
        - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "E", "c": "STORAGE", "id": 20557, "ctx": "initandlisten", "msg": "Authentication failed", "attr": {"error": "AuthenticationFailed: SCRAM authentication failed, storedKey mismatch"}}'
        - 'pymongo.errors.OperationFailure: Authentication failed., full error: {''ok'': 0.0, ''code'': 18}'
        - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "E", "c": "STORAGE", "id": 20557, "ctx": "initandlisten", "msg": "Authentication failed", "attr": {"error": "UserNotFound: Could not find user \"shop\" for db \"admin\""}}'
        - 'MongoServerError: command find requires authentication'
      no-match:
        - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"I","c":"CONTROL","id":23403,"ctx":"initandlisten","msg":"Build Info"}'

  - id: mongodb/avx-missing
    title: 'MongoDB needs a CPU with AVX, and this one has none'
    severity: error
    match:
      - 'requires a CPU with AVX support'
    source: 'docker-library/mongo docker-entrypoint.sh'
    examples:
      match:
        - 'WARNING: MongoDB 5.0+ requires a CPU with AVX support, and your current system does not appear to have that!'
      no-match:
        - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"I","c":"CONTROL","id":23403,"ctx":"initandlisten","msg":"Build Info"}'

  - id: mongodb/data-corrupt
    title: 'MongoDB cannot read its data'
    severity: error
    match:
      - 'WiredTiger library panic'
      - 'WiredTiger metadata corruption detected'
    in: text
    check: >-
      Read the first WiredTiger error of this start: a denied permission or a full disk also ends here. Stop the
      server and copy its data folder before any repair.
    source: 'mongodb/mongo src/mongo'
    examples:
      match:
        - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "E", "c": "STORAGE", "id": 20557, "ctx": "initandlisten", "msg": "WiredTiger error", "attr": {"error": -31804, "message": "WT_PANIC: WiredTiger library panic"}}'
        - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "E", "c": "STORAGE", "id": 20557, "ctx": "initandlisten", "msg": "Terminating. Reason: WiredTiger metadata corruption detected", "attr": {}}'
      no-match:
        - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"I","c":"CONTROL","id":23403,"ctx":"initandlisten","msg":"Build Info"}'

  - id: mongodb/data-not-writable
    shows: denied-path
    title: 'MongoDB cannot write its data or socket file'
    severity: error
    match:
      - 'Attempted to create a lock file on a read-only directory'
      - 'Permission denied: "/data/'
      - 'Failed to unlink socket file'
    in: text
    source: 'mongodb/mongo src/mongo'
    examples:
      match:
        - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "E", "c": "STORAGE", "id": 20557, "ctx": "initandlisten", "msg": "DBException in initAndListen, terminating", "attr": {"error": "IllegalOperation: Attempted to create a lock file on a read-only directory: /data/db"}}'
        - 'boost::filesystem::status: Permission denied: "/data/db/journal"'
        - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "E", "c": "STORAGE", "id": 20557, "ctx": "initandlisten", "msg": "Failed to unlink socket file", "attr": {"path": "/tmp/mongodb-27017.sock", "error": "Operation not permitted"}}'
      no-match:
        - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"I","c":"CONTROL","id":23403,"ctx":"initandlisten","msg":"Build Info"}'

  - id: mongodb/data-version
    title: 'The data was created by another version of MongoDB'
    severity: error
    match:
      - 'Wrong mongod version'
      - 'invalid featureCompatibilityVersion document'
      - 'too recent to start up on the existing data files'
    fix: >-
      Start the version that wrote the data again. Back up, then upgrade one major version at a time, and raise
      featureCompatibilityVersion after each.
    source: 'mongodb/mongo src/mongo'
    examples:
      match:
        - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "E", "c": "STORAGE", "id": 20557, "ctx": "initandlisten", "msg": "Wrong mongod version", "attr": {"error": "UPGRADE PROBLEM"}}'
        - 'UPGRADE PROBLEM: Found an invalid featureCompatibilityVersion document (ERROR: Location4926900)'
        - 'This version of MongoDB is too recent to start up on the existing data files.'
      no-match:
        - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"I","c":"CONTROL","id":23403,"ctx":"initandlisten","msg":"Build Info"}'

  - id: mongodb/no-primary
    title: 'The MongoDB replica set has no primary'
    severity: error
    match:
      - 'not primary and secondaryOk=false'
      - match: 'NotWritablePrimary'
        class: cluster-membership
        any-program: true
    check: >-
      Run rs.status() on a member to see whether there is a primary. The client's address needs replicaSet=NAME to
      find it.
    source: 'mongodb/mongo src/mongo'
    examples:
      match:
        - 'MongoServerError: not primary and secondaryOk=false'
        - 'MongoServerError: NotWritablePrimary: not primary'
      no-match:
        - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"I","c":"CONTROL","id":23403,"ctx":"initandlisten","msg":"Build Info"}'

  - id: mongodb/not-initiated
    title: 'The MongoDB replica set was never initiated'
    severity: warning
    match:
      - match: 'no replset config has been received'
        class: cluster-membership
        any-program: true
      - 'NotYetInitialized'
    unless: '"s":"D{:int}"'
    in: text
    fix: >-
      If this is a new replica set, run rs.initiate() once, on one member. If it had members before, check its volume
      first.
    source: 'mongodb/mongo src/mongo'
    examples:
      match:
        - 'MongoServerError: no replset config has been received'
        - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "E", "c": "STORAGE", "id": 20557, "ctx": "initandlisten", "msg": "Error", "attr": {"error": "NotYetInitialized: Replication has not yet been configured"}}'
      no-match:
        - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"I","c":"CONTROL","id":23403,"ctx":"initandlisten","msg":"Build Info"}'

  - id: mongodb/ready
    shows: ready
    title: 'MongoDB accepts connections'
    severity: info
    match:
      - match: 'Waiting for connections'
        role: ready
    identifies: true
    ends: ['mongodb/not-initiated']
    source: 'mongodb/mongo src/mongo'
    examples:
      match:
        - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "I", "c": "NETWORK", "id": 23016, "ctx": "listener", "msg": "Waiting for connections", "attr": {"port": 27017, "ssl": "off"}}'
      no-match:
        - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"I","c":"CONTROL","id":23403,"ctx":"initandlisten","msg":"Build Info"}'

  - id: mongodb/server-selection
    title: 'A client finds no MongoDB server'
    severity: neutral
    match:
      - 'ServerSelectionTimeoutError: {why:rest}'
      - 'MongoServerSelectionError: {why:rest}'
      - 'MongooseServerSelectionError: {why:rest}'
      - 'server selection error: '
    unless:
      - 'ECONNREFUSED'
      - 'ENOTFOUND'
      - 'Connection refused'
      - 'Name or service not known'
    source: 'mongodb/mongo src/mongo'
    examples:
      match:
        - 'pymongo.errors.ServerSelectionTimeoutError: mongo:27017: timed out, Timeout: 30s'
        - 'MongoServerSelectionError: Server selection timed out after 30000 ms'
        - 'MongooseServerSelectionError: Server selection timed out after 30000 ms'
        - 'server selection error: server selection timeout, current topology: { Type: Unknown }'
      no-match:
        - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"I","c":"CONTROL","id":23403,"ctx":"initandlisten","msg":"Build Info"}'
  - match: "can't see a majority of the set, relinquishing primary"
    class: cluster-membership
    meaning: The primary reaches too few voting members, so it has stepped down, and the replica set accepts no writes.
    fix: >-
      Start the members that rs.status() shows as unreachable, and check that they resolve and reach each other's host
      names. A primary is then elected without further action.
    source: mongodb/docs content/manual/manual/source/troubleshooting/replica-set-no-primary.txt @b374266c
    examples:
      match:
        - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"I","c":"REPL","ctx":"ReplCoord-1","msg":"Can''t see a majority of the set, relinquishing primary"}'
