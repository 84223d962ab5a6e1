# Redis errors that its clients report.
rules:
  - match: 'MOVED {} {host}:{port}'
    class: cluster-membership
    title: The client does not follow Redis Cluster redirects
    meaning: The key belongs to another node. This is a normal answer from a working cluster.
    fix: Use the cluster mode of the client library, or `redis-cli -c`.
    examples:
      match:
        - 'ReplyError: MOVED 3999 172.18.0.4:6379'

  - match: 'ERR unknown command'
    class: protocol-mismatch
    title: Redis does not know a command
    meaning: The server is too old, lacks the module, or has the command renamed.
    fix: >-
      Use a Redis version that has the command. Commands that begin with FT. or JSON. need Redis 8 or Redis Stack.
    examples:
      match:
        - 'redis.exceptions.ResponseError: ERR unknown command ''FT.CREATE'''

  - match: 'NOPERM User {user} has no permissions to run the ''{command}'' command'
    class: wrong-credentials
    title: The Redis user may not run a command
    meaning: The login worked, but the user's ACL excludes the command.
    fix: If {user} needs it, add +{command} to that user's ACL.
    examples:
      match:
        - 'ReplyError: NOPERM User app has no permissions to run the ''info'' command'

  - match: 'WRONGTYPE Operation against a key'
    class: program-bug
    title: A Redis key holds another data type
    meaning: Two parts of the code, or two applications, use the same key differently.
    fix: >-
      Look at the key with the TYPE command. Use the commands for that type, or give each application its own key
      prefix.
    examples:
      match:
        - 'redis.exceptions.ResponseError: WRONGTYPE Operation against a key holding the wrong kind of value'

  - match: 'ClientClosedError: The client is closed'
    class: program-bug
    title: The Redis client is not connected
    meaning: Since version 4, node-redis does not connect by itself.
    fix: Call `await client.connect()` before the first command, and pass the address in the url option.
    examples:
      match:
        - 'ClientClosedError: The client is closed'

  - match: 'Reached the max retries per request limit (which is {}). Refer to "maxRetriesPerRequest" option for details.'
    class: peer-unreachable
    title: The client gave up connecting to Redis
    meaning: ioredis could not reconnect in time. Without an address, it uses localhost, which is the container itself.
    fix: Check that Redis is running and that the client uses its service name as the host.
    examples:
      match:
        - 'MaxRetriesPerRequestError: Reached the max retries per request limit (which is 20). Refer to "maxRetriesPerRequest" option for details.'

  - match: 'READONLY You can''t write against a read only replica'
    class: setting-invalid
    title: A client writes to a Redis replica
    fix: >-
      Connect the client to the primary; `redis-cli info replication` on the server names it. If you run no replicas,
      somebody else may have sent REPLICAOF: check who can reach the port.
    examples:
      match:
        - 'ReplyError: READONLY You can''t write against a read only replica.'
