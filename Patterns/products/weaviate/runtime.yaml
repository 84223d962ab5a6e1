product: weaviate
rules:
  - id: weaviate/runtime/cannot-allocate
    title: The kernel refused a memory allocation
    severity: error
    match: 'cannot allocate memory'
    services: [weaviate]
    proves: 'A mapping or allocation was refused: the memory limit or vm.max_map_count is reached.'
    proves-not: Which of the two.
    also:
      - weaviate/shard/load-failed
      - weaviate/shard/load-refused
    check: >-
      Compare the node's memory use with its limit in `docker stats --no-stream`. If it has room, raise
      vm.max_map_count on the host.
    source: Linux, in errors of Weaviate
    examples:
      match:
        - '{"level":"error","msg":"Unable to load shard kq3Zp0aB1cDe: mmap: cannot allocate memory","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/runtime/fatal-error
    title: The process of a node crashed
    severity: error
    match:
      - '^panic: {reason:rest}'
      - '^fatal error: {reason:rest}'
      - '^runtime: out of memory'
      - 'unexpected fault address'
      - 'SIGBUS: bus error'
      - 'SIGSEGV: segmentation violation'
    in: text
    unless: 'Recovered from panic'
    services: [weaviate]
    proves: The Go runtime ended the process.
    proves-not: 'Whose fault it is: bugs, damaged files, disk errors and memory limits look alike.'
    check: Read the first lines of the panic. Stop the node and copy its data folder before you try a newer patch version.
    source: Go runtime
    examples:
      match:
        - 'fatal error: concurrent map writes'
        - 'panic: runtime error: invalid memory address or nil pointer dereference'
        - 'unexpected fault address 0x7f2b40000000'
      no-match:
        - '{"level":"error","msg":"Recovered from panic: runtime error: index out of range [3] with length 3","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/runtime/http-panic
    title: A Weaviate request handler crashed
    severity: error
    match: 'http: panic serving {address}: {reason:rest}'
    services: [weaviate]
    proves: One request got no answer; the process continued.
    proves-not: 'Whose fault it is: a request of another version can cause it.'
    check: >-
      If the line comes again, look for it in the release notes of newer patch versions, or report it to Weaviate with
      its stack trace.
    source: weaviate/weaviate Go net/http; recording mixed-versions@1.39.0
    examples:
      match:
        - '2026/11/23 00:55:34 http: panic serving 172.31.0.2:38408: uuid: Parse(_count): invalid UUID length: 6'
      no-match:
        - '{"level":"error","method":"POST","msg":"broken pipe","path":"/v1/graphql","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/runtime/maintenance-panic
    title: A maintenance step crashed
    severity: error
    match: 'callback panic: {reason:rest}'
    services: [weaviate]
    proves: One maintenance step was lost; the next one runs as planned.
    proves-not: Whose fault it is.
    check: >-
      If the line comes again, look for it in the release notes of newer patch versions, or report it to Weaviate with
      its stack trace.
    source: weaviate/weaviate entities/cyclemanager/cyclecallbackgroup.go
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"callback panic: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/runtime/memory-limit-malformed
    title: GOMEMLIMIT cannot be parsed
    severity: error
    match: 'malformed GOMEMLIMIT'
    in: text
    proves: The Go runtime refused the value and the process exited.
    proves-not: What the value should be.
    also:
      - weaviate/runtime/fatal-error
    fix: Write GOMEMLIMIT as a whole number with a unit such as MiB or GiB, for example 4GiB.
    source: Go runtime
    examples:
      match:
        - 'fatal error: malformed GOMEMLIMIT; see `go doc runtime/debug.SetMemoryLimit`'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/runtime/panic
    title: A panic was caught inside Weaviate
    severity: error
    match:
      - 'Recovered from panic: {reason:rest}'
      - 'panic during shard initialization'
    where:
      level:
        - 'error'
        - 'fatal'
    proves: One operation crashed and was lost; the process continued.
    proves-not: 'Whose fault it is: damaged data and bugs look the same.'
    source: weaviate/weaviate entities/errors/go_wrapper.go @v1.32.0
    examples:
      match:
        - '{"level":"error","msg":"Recovered from panic: runtime error: invalid memory address or nil pointer dereference","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Shutting down... ","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/runtime/permission-denied
    title: A node has no permission to open a file
    severity: error
    match:
      - 'open {path}: permission denied'
      - 'mkdir {path}: permission denied'
      - 'write {path}: permission denied'
    services: [weaviate]
    proves: The user of the process has no permission to use this path.
    proves-not: Which owner it should have.
    also:
      - weaviate/raft/meta-store-failed
    source: Linux, in errors of Weaviate
    examples:
      match:
        - '{"action":"startup","error":"open raft store: initialize raft store: bolt db: open /var/lib/weaviate/raft/raft.db: permission denied","level":"fatal","msg":"could not open cloud meta store","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/runtime/stack
    title: The stack trace of a recovered panic
    severity: neutral
    match: 'goroutine {n:int} [running]'
    where:
      action: '^print_stack$'
    proves: The lines belong to the panic before them.
    proves-not: Anything by themselves.
    source: weaviate/weaviate entities/errors/go_wrapper.go @v1.36.0
    examples:
      match:
        - '{"action":"print_stack","level":"error","msg":"goroutine 1 [running]:\nruntime/debug.Stack()\n","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/runtime/too-many-files
    title: The limit of open files is reached
    severity: error
    match: 'too many open files'
    services: [weaviate]
    proves: The process could not open a file or connection for lack of descriptors.
    proves-not: Which part uses them.
    source: recorded with a low nofile limit at 1.32.5
    examples:
      match:
        - '2026/11/23 00:20:00 http: Accept error: accept tcp [::]:8080: accept4: too many open files; retrying in 5ms'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
