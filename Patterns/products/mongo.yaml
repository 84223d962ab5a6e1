product: mongo
images: [mongo, mongodb/mongodb-community-server, mongodb/mongodb-atlas-local, bitnami/mongodb, bitnamilegacy/mongodb, percona/percona-server-mongodb]
ready:
  - 'Waiting for connections'
  - 'waiting for connections on port'
refuses:
  - says: 'UPGRADE PROBLEM: Found an invalid featureCompatibilityVersion document'
    class: data-version
    object: featureCompatibilityVersion
    means: The data was last used by a version more than one step away; the line names the version that was found and those that fit.
    fix: Copy the volume and go back to the image of the version that was found. Then go up one major version at a time, and after each step run setFeatureCompatibilityVersion with that version. Deleting the volume loses the data.
    source: docker-library/mongo#557; MongoDB manual, Upgrade a Standalone to 6.0
  - says: 'MongoDB 5.0+ requires a CPU with AVX support, and your current system does not appear to have that!'
    class: wrong-platform
    object: AVX
    means: The processor, or the CPU type given to the virtual machine, lacks AVX; the server then dies with Illegal instruction (exit code 132) and no further word.
    fix: Use mongo:4.4, or set the CPU type of the virtual machine to host.
    versions: ">=5.0"
    source: docker-library/mongo 7.0/docker-entrypoint.sh @2c69a57b
  - says: 'MongoDB requires ARMv8.2-A or higher, and your current system does not appear to implement any of the common features for that!'
    class: wrong-platform
    object: ARMv8.2-A
    means: The board is too old (Raspberry Pi 4 and before).
    fix: Use mongo:4.4.18 or an unofficial build.
    versions: ">=4.4.19"
    source: docker-library/mongo 7.0/docker-entrypoint.sh @2c69a57b
  - says: "missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'"
    class: setting-missing
    object: MONGO_INITDB_ROOT_PASSWORD
    means: Only one of the two variables for the first user is set.
    fix: Set both or none; look for an .env value that came out empty.
    source: docker-library/mongo 7.0/docker-entrypoint.sh @2c69a57b
  - says: 'BadValue: security.keyFile is required when authorization is enabled with replica sets'
    class: setting-missing
    object: security.keyFile
    means: '--replSet together with a root user (or --auth) needs a key file that members share, also for a single member.'
    fix: Mount a key file and add --keyFile to command:.
    source: docker-library/mongo#475
  - says: 'permissions on {keyfile} are too open'
    class: path-not-permitted
    object: '{keyfile}'
    means: The key file may be read by group or others.
    fix: On the host, set mode 400 on the file and give it to the user of the container (999 in the official image); on Windows copy it inside an entrypoint, as bind mounts cannot keep modes.
    source: docker-library/mongo#636
  - says: 'Error reading file {keyfile}: Permission denied'
    class: path-not-permitted
    object: '{keyfile}'
    means: The key file belongs to another user.
    fix: On the host, give the file that is mounted at {keyfile} to the user of the container (999 in the official image).
    source: docker-library/mongo#88
  - says: 'DBPathInUse: Unable to create/open the lock file: {path} ('
    class: data-locked
    object: '{path}/mongod.lock'
    means: 'The lock file cannot be opened: wrong owner of the folder (reason Permission denied) or a second server on the same volume.'
    fix: Let only one container mount the folder. If the reason is Permission denied, give it to the user of the container (999 in the official image).
    source: mongodb/mongo storage_engine_lock_file_posix.cpp
  - says: 'DBPathInUse: Unable to lock the lock file: {path}/mongod.lock ('
    class: data-locked
    object: '{path}/mongod.lock'
    means: Another mongod holds the data folder.
    fix: Stop the other container that mounts the volume.
    source: mongodb/mongo storage_engine_lock_file_posix.cpp
  - says: 'Attempted to create a lock file on a read-only directory: {path}'
    class: path-not-permitted
    object: '{path}'
    means: The data folder cannot be written.
    fix: 'Remove :ro from the mount, or give the folder to the user of the container: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 999:999 /data/db`'
    source: mongodb/mongo storage_engine_lock_file_posix.cpp; docker-library/mongo Dockerfile-linux.template @2c69a57b
  - says: 'unexpected "js-yaml.js" output while parsing config:'
    class: setting-invalid
    means: The mounted mongod.conf is no valid YAML.
    fix: Correct the file (blanks, no tabs).
    source: docker-library/mongo 7.0/docker-entrypoint.sh @2c69a57b
  - says: 'WiredTiger.wt: handle-open: open: Operation not permitted'
    class: path-not-permitted
    object: /data/db
    means: The data folder is on a disk where the server may not open its files, as with a folder shared from Windows or macOS.
    fix: Keep the data in a named volume instead of that folder.
    source: cve-search/CVE-Search-Docker#37
  - says: '"msg":"Authentication failed"'
    class: wrong-credentials
    object: MONGO_INITDB_ROOT_PASSWORD
    means: A client sent a user name or password that is not in this database.
    fix: 'MONGO_INITDB_ROOT_PASSWORD only counts on an empty volume: use the old password, or change it with db.changeUserPassword(). The client also needs the right authSource.'
    source: mongodb/mongo
  - says: 'WT_PANIC: WiredTiger library panic'
    class: data-damaged
    object: /data/db
    means: 'The store met an error from which it cannot go on; the lines before say which: a full disk, a damaged file or too many open files.'
    fix: Read the lines before, and check disk space and owner. Copy the volume before you try any repair, or restore a backup.
    source: seen in public reports; MongoDB manual, Recover a Standalone after an Unexpected Shutdown
  - says: 'Our replica set config is invalid or we are not a member of it'
    class: cluster-membership
    object: rs.initiate
    means: The name under which this server was added to the replica set is not its name any more.
    fix: Give the container the host name that the replica set configuration has for it.
    source: seen in public reports
  - says: 'Could not find host matching read preference'
    class: cluster-membership
    object: replica set
    means: No server of the set is the primary at the moment.
    fix: Look at rs.status() and start the missing members; most of them must run.
    source: seen in public reports
  - says: 'NonExistentPath: Data directory {path} not found.'
    class: file-missing
    object: '{path}'
    means: The folder that --dbpath or storage.dbPath names is not in the container.
    fix: Mount the volume with the data at {path}, or set the option to the path where it is mounted.
    source: output of MongoDB 8.3.7
  - says: 'Collection [local.oplog.rs] not found'
    class: cluster-membership
    object: replSet
    means: The server was started as a member of a replica set, but belongs to none yet. It accepts no writes.
    fix: For a new replica set, run rs.initiate() on one member only. If the set exists, add this server with rs.add() on its primary.
    source: output of MongoDB 8.3.7
harmless:
  - says: 'Sessions collection is not set up; waiting until next sessions'
    why: It is created a little after the first start.
  - says: "initdb logs cannot write to '{}', so they are in '{}' instead"
    why: The first start writes its log to a file.
  - says: 'MongoDB init process complete; ready for start up.'
    why: The first preparation ended; the server for others starts only after this line, so it is no proof that it serves.
  - says: 'Detected unclean shutdown - Lock file is not empty'
    why: The last stop was a kill; the server recovers by itself.
  - says: 'Access control is not enabled for the database'
    why: No password is set; that is a choice, not a fault.
  - says: 'Using the XFS filesystem is strongly recommended'
    why: An advice on speed.
  - says: 'vm.max_map_count is too low'
    why: A warning here; the server runs.
  - says: 'Connection ended'
    why: A client closed its connection.
  - says: "We suggest setting it to 'never'"
    why: An advice on speed.
  - says: 'Soft rlimits for open file descriptors too low'
    why: A hint; it runs.
data:
  - {path: /data/db, uid: 999}
  - {path: /data/configdb, uid: 999, note: 'only used by config servers, but an anonymous volume is made for it'}
  - {path: /bitnami/mongodb, uid: 1001, note: Bitnami images}
