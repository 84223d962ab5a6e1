product: qdrant
images: [qdrant/qdrant]
ready:
  - 'Qdrant HTTP listening on'
  - 'Qdrant gRPC listening on'
refuses:
  - says: 'Permission denied (os error 13)'
    class: path-not-permitted
    means: The storage folder cannot be written; a panic with this reason ends the start.
    fix: Give the folder that is mounted at /qdrant/storage to the user of the container; the unprivileged tags run as 1000.
    source: qdrant/qdrant Dockerfile and .github/workflows/docker-image.yml @74f3e85b; the text is that of the system
  - says: 'Resource temporarily unavailable'
    class: data-locked
    means: Two containers use the same storage.
    fix: One volume for each.
    source: bminor/glibc sysdeps/gnu/errlist.h @04e750e7
  - says: "Can't read config."
    class: setting-invalid
    means: The configuration or a QDRANT__ variable cannot be read.
    fix: Correct it; two underscores stand for a level.
    source: qdrant/qdrant src/consensus.rs @74f3e85b
  - says: "Can't initialize consensus"
    class: cluster-membership
    object: '--uri'
    means: Cluster mode lacks its own address or cannot reach the first node.
    fix: Give --uri on the first and --bootstrap on the others, or turn cluster mode off.
    source: qdrant/qdrant src/main.rs @74f3e85b
  - says: 'Too many open files'
    class: kernel-setting
    object: nofile
    means: Many collections need many files.
    fix: 'Set ulimits: nofile: 65535.'
    source: bminor/glibc sysdeps/gnu/errlist.h @04e750e7
  - says: 'Must provide an API key or an Authorization bearer token'
    class: wrong-credentials
    object: QDRANT__SERVICE__API_KEY
    means: The client sent no key.
    fix: Give the same key to the client.
    source: qdrant/qdrant src/common/auth/mod.rs @74f3e85b
  - says: '<jemalloc>: Unsupported system page size'
    class: wrong-platform
    object: page size
    means: The kernel uses larger pages than the program was built for (Raspberry Pi 5, some ARM hosts).
    fix: Use a newer version or boot the 4 KB kernel.
    source: jemalloc/jemalloc src/pages.c
harmless:
  - says: 'Config file not found: config/'
    why: Defaults are used.
  - says: 'There is a potential issue with the filesystem for storage path'
    why: Network shares can damage data.
data:
  - {path: /qdrant/storage, note: 1000 in unprivileged tags}
