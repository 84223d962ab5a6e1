# An open port does not show that the program is ready.
rules:
  - role: side-port
    match:
      - metrics
      - pprof
      - debugger
      - dt_socket
