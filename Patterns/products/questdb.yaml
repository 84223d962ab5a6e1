product: questdb
images: [questdb/questdb]
data:
  - {path: /var/lib/questdb}
rules:
  - match: 'could not mmap {cause}'
    class: limit-reached
    object: vm.max_map_count
    meaning: The kernel lets the process map too few files, or the folder is on a disk that cannot map.
    fix: Run sysctl -w vm.max_map_count=1048576 on the host; on Docker Desktop keep the data in a named volume.
    source: questdb/questdb#4303
  - match: "chown: changing ownership of '/var/lib/questdb/conf/"
    role: noise
    meaning: Settings mounted read-only; they can be read.
