title: 'A binary is for another CPU, or a script has no #! line'
severity: error
match:
  - 'exec format error'
  - ': Exec format error'
  - '[Errno 8] Exec format error'
  - 'error=8, Exec format error'
  - '(Exec format error)'
unless:
  - 'could not insert'
source: 'dash, bash, busybox, coreutils'
examples:
  match:
    - 'exec /app/server: exec format error'
    - '/app/run.sh: line 3: /app/server: cannot execute binary file: Exec format error'
  no-match:
    - 'modprobe: ERROR: could not insert ''wireguard'': Exec format error'
    - 'entrypoint: configuration written'
