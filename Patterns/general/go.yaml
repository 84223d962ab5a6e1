rules:
  - id: go/flag-unknown
    title: 'A Go program was started with an unknown flag'
    severity: error
    match:
      - 'flag provided but not defined: {flag:word}'
    source: 'the Go standard library'
    examples:
      match:
        - 'flag provided but not defined: -listen'
      no-match:
        - '2026/01/05 10:00:00 http: superfluous response.WriteHeader call from main.handler'

  - id: go/no-thread
    title: 'Go cannot start another thread'
    severity: error
    match:
      - match: 'runtime: failed to create new OS thread'
        class: limit-reached
      - 'runtime/cgo: pthread_create failed: Resource temporarily unavailable'
    source: 'the Go standard library'
    examples:
      match:
        - 'runtime: failed to create new OS thread (have 9 already; errno=11)'
        - 'runtime/cgo: pthread_create failed: Resource temporarily unavailable'
      no-match:
        - '2026/01/05 10:00:00 http: superfluous response.WriteHeader call from main.handler'

  - id: go/out-of-memory
    title: 'A Go program ran out of memory'
    severity: error
    match:
      - match: 'fatal error: runtime: out of memory'
        class: out-of-memory
      - 'runtime: cannot allocate memory'
    source: 'the Go standard library'
    examples:
      match:
        - 'fatal error: runtime: out of memory'
        - 'runtime: cannot allocate memory'
      no-match:
        - '2026/01/05 10:00:00 http: superfluous response.WriteHeader call from main.handler'

  - id: go/panic
    title: 'A Go program panicked'
    severity: error
    match:
      - 'panic: runtime error: {reason:rest}'
      - '^goroutine {:int} [running]:'
    also: [weaviate/runtime/fatal-error, weaviate/runtime/panic, weaviate/runtime/stack]
    source: 'the Go standard library'
    examples:
      match:
        - 'panic: runtime error: invalid memory address or nil pointer dereference'
        - 'goroutine 1 [running]:'
      no-match:
        - '2026/01/05 10:00:00 http: superfluous response.WriteHeader call from main.handler'

  - id: go/user-unknown
    title: 'The user id has no name in the image'
    severity: error
    match:
      - 'user: unknown userid {uid:int}'
    source: 'the Go standard library'
    examples:
      match:
        - 'user: unknown userid 1234'
      no-match:
        - '2026/01/05 10:00:00 http: superfluous response.WriteHeader call from main.handler'

  - id: go/variable-missing
    title: 'A required environment variable is not set'
    severity: error
    match:
      - 'required key {variable:word} missing value'
      - 'required environment variable "{variable}" is not set'
    also: [app/variable-missing]
    source: 'the Go standard library'
    examples:
      match:
        - 'required key STRIPE_KEY missing value'
        - 'env: required environment variable "STRIPE_KEY" is not set'
      no-match:
        - '2026/01/05 10:00:00 http: superfluous response.WriteHeader call from main.handler'
