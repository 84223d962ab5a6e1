product: rocketchat
images: [registry.rocket.chat/rocketchat/rocket.chat, rocket.chat, rocketchat/rocket.chat]
repository: https://github.com/RocketChat/Rocket.Chat
data:
  - {path: /app/uploads}
rules:
  - match: 'SERVER RUNNING'
    role: ready
    any-program: true
  - match: 'OPLOG / REPLICASET IS REQUIRED TO RUN ROCKET.CHAT, MORE INFORMATION AT:'
    class: cluster-membership
    object: rs0
    meaning: MongoDB is running standalone, not as a replica set.
    fix: Start mongod with --replSet rs0, run rs.initiate() once, and add ?replicaSet=rs0 to MONGO_URL.
    source: RocketChat/Rocket.Chat apps/meteor/server/startup/serverRunning.js @08bd686f9c5d
  - match: 'YOUR CURRENT MONGODB VERSION IS NOT SUPPORTED,'
    class: protocol-mismatch
    meaning: MongoDB is too old.
    fix: Back up the database first. Upgrade MongoDB one major version at a time, with setFeatureCompatibilityVersion in between.
    source: RocketChat/Rocket.Chat apps/meteor/server/startup/serverRunning.js @08bd686f9c5d
    examples:
      match:
        - |
          rocketchat-1  | YOUR CURRENT MONGODB VERSION IS NOT SUPPORTED, PLEASE UPGRADE TO VERSION 5.0 OR LATER
          rocketchat-1 exited with code 1
  - match: 'YOUR CURRENT NODEJS VERSION IS NOT SUPPORTED,'
    class: protocol-mismatch
    meaning: 'Only in custom builds: the Node.js version is not compatible.'
    fix: Use the official image.
    source: RocketChat/Rocket.Chat apps/meteor/server/startup/serverRunning.js @08bd686f9c5d
  - match: 'MongoServerSelectionError: getaddrinfo ENOTFOUND {host}'
    class: name-not-resolved
    object: MONGO_URL
    meaning: The MongoDB host name cannot be resolved. With a replica set, this also happens if a member's name is unknown outside the database container.
    fix: Use the service name in MONGO_URL and in the replica set's member list.
    source: mongodb/node-mongodb-native src/error.ts @bb35ded18a
  - match: 'YOUR CURRENT MONGODB VERSION ({}) IS DEPRECATED.'
    role: noise
    meaning: It still runs; plan the upgrade.
