product: qdrant
images: [qdrant/qdrant]
image-names: [qdrant]
repository: https://github.com/qdrant/qdrant
data:
  - {path: /qdrant/storage, store: true, note: 1000 in unprivileged tags}
rules:
  - role: ready
    match:
      - 'Qdrant HTTP listening on'
      - 'Qdrant gRPC listening on'
  - match: 'Permission denied (os error 13)'
    class: path-not-permitted
    meaning: The storage folder is not writable. A panic with this error aborts start-up.
    fix: Make the container's user the owner of the folder mounted at /qdrant/storage; the unprivileged tags run as 1000.
    source: qdrant/qdrant Dockerfile and .github/workflows/docker-image.yml @74f3e85b; the text is that of the system
    examples:
      match:
        - |
          qdrant-1  | Permission denied (os error 13)
          qdrant-1 exited with code 1
  - match: 'Resource temporarily unavailable'
    class: data-locked
    meaning: Two containers use the same storage.
    fix: Give each container its own volume. The old volume has the data, so leave it with the one that wrote it.
    source: bminor/glibc sysdeps/gnu/errlist.h @04e750e7
    examples:
      match:
        - |
          qdrant-1  | Resource temporarily unavailable
          qdrant-1 exited with code 1
  - match: "Can't read config."
    class: setting-invalid
    meaning: The configuration or a QDRANT__ variable cannot be read.
    fix: Correct it; in variable names, two underscores separate nesting levels.
    source: qdrant/qdrant src/consensus.rs @74f3e85b
    examples:
      match:
        - |
          qdrant-1  | Can't read config.
          qdrant-1 exited with code 1
  - match: "Can't initialize consensus"
    class: cluster-membership
    object: '--uri'
    meaning: Cluster mode lacks its own address or cannot reach the first node.
    fix: Pass --uri on the first node and --bootstrap on the others, or turn cluster mode off.
    source: qdrant/qdrant src/main.rs @74f3e85b
    examples:
      match:
        - |
          qdrant-1  | Can't initialize consensus
          qdrant-1 exited with code 1
  - match: 'Too many open files'
    class: kernel-setting
    object: nofile
    meaning: A large number of collections needs many open files.
    fix: 'Set ulimits: nofile: 65535.'
    source: bminor/glibc sysdeps/gnu/errlist.h @04e750e7
  - match: 'Must provide an API key or an Authorization bearer token'
    class: wrong-credentials
    object: QDRANT__SERVICE__API_KEY
    meaning: The client sent no key.
    fix: Give the same key to the client.
    source: qdrant/qdrant src/common/auth/mod.rs @74f3e85b
  - match: '<jemalloc>: Unsupported system page size'
    class: wrong-platform
    object: page size
    meaning: The kernel uses larger pages than the program was built for (Raspberry Pi 5, some ARM hosts).
    fix: Use a newer version or boot the 4 KB kernel.
    source: jemalloc/jemalloc src/pages.c
  - match: 'Config file not found: config/'
    role: noise
    meaning: Defaults are used.
  - match: 'There is a potential issue with the filesystem for storage path'
    role: noise
    meaning: Network shares can damage data.
