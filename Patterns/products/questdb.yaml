product: questdb
images: [questdb/questdb]
repository: https://github.com/questdb/questdb
data:
  - {path: /var/lib/questdb}
rules:
  - match: 'could not mmap {cause}'
    class: limit-reached
    object: vm.max_map_count
    meaning: The kernel's limit on memory-mapped files is too low, or the folder is on a file system that does not support mmap.
    fix: >-
      Run sysctl -w vm.max_map_count=1048576 on the host; on Docker Desktop keep the data in a named volume. A new
      volume starts empty, so stop the container and copy any existing files into it.
    source: questdb/questdb#4303
    examples:
      match:
        - |
          questdb-1  | could not mmap [size=16777216, offset=0, fd=212]
          questdb-1 exited with code 1
  - match: "chown: changing ownership of '/var/lib/questdb/conf/"
    role: noise
    meaning: The configuration is mounted read-only, but can still be read.
