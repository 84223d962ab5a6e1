product: alloy
images: [grafana/alloy, grafana/agent]
repository: https://github.com/grafana/alloy
data:
  - {path: /var/lib/alloy/data, note: root by default}
rules:
  - match: 'now listening for http traffic'
    role: ready
  - match: 'could not perform the initial load successfully{cause}'
    class: setting-invalid
    meaning: The configuration has an error; lines with file and position are logged above.
    fix: Correct it; alloy fmt shows mistakes.
    source: grafana/alloy internal/alloycli/cmd_run.go @66ebea85
  - match: 'cannot find the definition of component name "{name}"'
    class: setting-invalid
    meaning: A component does not exist or needs a lower --stability.level.
    fix: Correct the name or the flag.
    source: grafana/alloy internal/component/registry.go @66ebea85
  - match: 'unrecognized attribute name'
    class: setting-invalid
    meaning: An argument does not belong to that block.
    fix: Correct the entry that the line names.
    source: grafana/alloy syntax/typecheck/typecheck.go @66ebea85
  - match: 'missing required attribute'
    class: setting-missing
    meaning: A needed argument is missing.
    fix: Add the attribute from the error to that block of the Alloy configuration.
    source: grafana/alloy syntax/typecheck/typecheck.go @66ebea85
    examples:
      match:
        - |
          alloy-1  | Error: config.alloy:3:1: missing required attribute "forward_to"
          alloy-1 exited with code 1
  - match: 'error sending batch, will retry'
    class: connection-refused
    meaning: Loki does not answer.
    fix: Check the url in loki.write, and that Loki is on the same network.
    source: grafana/alloy internal/component/common/loki/client/shards.go @66ebea85
  - match: 'failed to listen on {address}: {cause}'
    class: port-taken
    object: '12345'
    meaning: Port 12345 is already in use.
    fix: Change --server.http.listen-addr.
    source: grafana/alloy internal/component/beyla/ebpf/otlp_linux.go @66ebea85
  - match: 'mkdir {path}: permission denied'
    class: path-not-permitted
    object: /var/lib/alloy/data
    meaning: The storage path cannot be written.
    fix: Keep --storage.path=/var/lib/alloy/data in the command, and mount a volume there that the user (473 if not root) may write.
    source: grafana/alloy Dockerfile; the text is that of Go
