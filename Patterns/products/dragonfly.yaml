product: dragonfly
images: [docker.dragonflydb.io/dragonflydb/dragonfly, ghcr.io/dragonflydb/dragonfly]
repository: https://github.com/dragonflydb/dragonfly
data:
  - {path: /data}
rules:
  - match: 'AcceptServer - listening on port'
    role: ready
  - match: 'There are {count} threads, so {size} are required. Exiting...'
    class: setting-invalid
    object: '--maxmemory'
    meaning: The allowed memory is too small for so many threads; each needs 256 MB.
    fix: Add --proactor_threads=2 to the command, or raise --maxmemory and the memory of the container.
    source: dragonflydb/dragonfly src/server/dfly_main.cc @f8eca6d0
  - match: 'An attempt to execute an instruction failed.{}old hardware. Exiting...'
    class: wrong-platform
    object: CPU
    meaning: The processor lacks an instruction that the program needs.
    fix: Run it on a newer processor, or let the virtual machine pass on the host's CPU type.
    source: dragonflydb/dragonfly src/server/dfly_main.cc @f8eca6d0
  - match: 'Could not open port {port}, error: {cause}'
    class: port-taken
    object: '{port}'
    meaning: The port is in use in this network namespace.
    fix: Free it or set another port.
    source: dragonflydb/dragonfly src/server/dfly_main.cc @f8eca6d0
  - match: 'Protected mode enabled. Binding to localhost only because no password is set.'
    class: listens-elsewhere
    object: '--requirepass'
    meaning: It answers only inside its own container.
    fix: Set a password with --requirepass and give it to the clients.
    source: dragonflydb/dragonfly src/server/dfly_main.cc @f8eca6d0
  - match: 'Failed to load snapshot with error: {cause}'
    class: data-damaged
    object: /data
    meaning: The saved data cannot be loaded; the line says why.
    fix: Read the reason in the line. Only if the snapshot is damaged, stop it, keep a copy of the volume, and start with an older snapshot file; changes since that snapshot are lost.
    replaces-data: true
    source: dragonflydb/dragonfly src/server/server_family.cc @f8eca6d0
    examples:
      match:
        - |
          dragonfly-1  | Failed to load snapshot with error: Invalid RDB checksum
          dragonfly-1 exited with code 1
      no-match:
        - 'Failed to load snapshot with error: No space left on device'
