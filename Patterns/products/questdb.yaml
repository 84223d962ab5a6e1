product: questdb
images: [questdb/questdb]
refuses:
  - says: 'could not mmap {cause}'
    class: limit-reached
    object: vm.max_map_count
    means: The kernel lets the process map too few files, or the folder is on a disk that cannot map.
    fix: Run sysctl -w vm.max_map_count=1048576 on the host; on Docker Desktop keep the data in a named volume.
    source: questdb/questdb#4303
harmless:
  - says: "chown: changing ownership of '/var/lib/questdb/conf/"
    why: Settings mounted read-only; they can be read.
data:
  - {path: /var/lib/questdb}
