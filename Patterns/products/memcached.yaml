product: memcached
images: [memcached, bitnami/memcached]
image-names: [memcached]
repository: https://github.com/memcached/memcached
rules:
  - match: 'failed to listen on TCP port {port}: Address already in use'
    class: port-taken
    object: '11211'
    meaning: The port is in use in this network namespace.
    fix: Change -p or stop using host networking.
    source: memcached/memcached memcached.c @2d51e364
    examples:
      match:
        - |
          memcached-1  | failed to listen on TCP port 11211: Address already in use
          memcached-1 exited with code 1
  - match: "must add '-u root' to start as root"
    class: start-command-broken
    object: '-u'
    meaning: The program was started as root.
    fix: Keep the image's user (memcache), or add -u memcache.
    source: memcached/memcached memcached.c @2d51e364
  - match: 'Too many open connections'
    class: limit-reached
    object: '-c'
    meaning: More clients than allowed (1024).
    fix: 'Raise -c, together with ulimits: nofile.'
    source: memcached/memcached memcached.c @2d51e364
  - match: 'Item max size cannot be less than 1024 bytes.'
    class: setting-invalid
    object: '-I'
    meaning: The maximum item size is set too low.
    fix: Use -I 2m or similar.
    source: memcached/memcached memcached.c @2d51e364
  - match: 'failed to set rlimit for open files. Try starting as root or requesting smaller maxconns value.'
    class: kernel-setting
    object: nofile
    meaning: The connection limit is higher than the open file limit allows.
    fix: 'Set ulimits: nofile, or a smaller -c.'
    source: memcached/memcached memcached.c @2d51e364
