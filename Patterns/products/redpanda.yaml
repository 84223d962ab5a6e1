product: redpanda
images: [redpandadata/redpanda, docker.redpanda.com/redpandadata/redpanda, vectorized/redpanda]
repository: https://github.com/redpanda-data/redpanda
data:
  - {path: /var/lib/redpanda/data}
rules:
  - match: 'Successfully started Redpanda!'
    role: ready
  - match: 'Crash loop detected. Too many consecutive crashes {count}'
    class: limit-reached
    object: crash_loop_limit
    meaning: It crashed several times and now refuses to start; an earlier line has the real reason.
    fix: Fix the first error, then remove the small file that the line names; the data stays.
    source: redpanda-data/redpanda src/v/redpanda/application.cc @1c6cff34
  - match: 'Incompatible downgrade detected!'
    class: data-version
    meaning: The data was written by a newer version.
    fix: Use the newer image again.
    source: redpanda-data/redpanda src/v/redpanda/application.cc @1c6cff34
  - match: 'sse4.2 support is required to run'
    class: wrong-platform
    object: sse4.2
    meaning: The processor, or the virtual machine, does not offer SSE4.2.
    fix: Set the processor type of the virtual machine to host.
    source: redpanda-data/redpanda src/v/syschecks @1c6cff34
  - match: 'failed to lock pidfile. already locked'
    class: data-locked
    object: pidfile
    meaning: Another Redpanda uses the same data folder.
    fix: Run only one container on the volume.
    source: redpanda-data/redpanda src/v/syschecks/pidfile.cc @1c6cff34
  - match: 'Validation errors in node config'
    class: setting-invalid
    object: redpanda.yaml
    meaning: A value in redpanda.yaml is wrong; the lines above name it.
    fix: Correct the properties that the log names before this error, in redpanda.yaml or the command.
    source: redpanda-data/redpanda src/v/redpanda @1c6cff34
    examples:
      match:
        - |
          redpanda-1  | Validation errors in node config
          redpanda-1 exited with code 1
  - class: file-missing
    match:
      - 'Configured data directory did not exist'
      - 'Configured {name} is not a directory'
    object: data_directory
    meaning: The data folder is not there.
    fix: Mount a volume at /var/lib/redpanda/data.
    source: redpanda-data/redpanda src/v/syschecks/syschecks.cc @1c6cff34
  - match: 'Failure during startup: {}Memory: ''{}'' below recommended: ''{}'''
    class: out-of-memory
    object: --memory
    meaning: Each core has less memory than Redpanda requires outside developer mode.
    usual-fix: true
    fix: Give it at least 1 GiB for each core, by a higher --memory and memory limit or a lower --smp.
    source: redpanda-data/redpanda src/v/syschecks
  - match: 'is on ext4, not XFS. This will probably work'
    role: noise
    meaning: A performance hint.
  - match: 'below recommended:'
    role: noise
    meaning: In developer mode it continues; otherwise "Failure during startup" follows.
