title: 'A script or program is not executable'
severity: error
match:
  - '^exec {file:path}: permission denied'
  - 'exec user process caused: permission denied'
  - 'sh: {:int}: {file:path}: Permission denied'
  - 'exec: {file:path}: Permission denied'
  - 'exec {file:path} failed: Permission denied'
source: 'dash, bash, busybox, coreutils'
examples:
  match:
    - 'exec /app/entrypoint.sh: permission denied'
    - 'standard_init_linux.go:228: exec user process caused: permission denied'
    - 'sh: 1: ./run.sh: Permission denied'
    - '/docker-entrypoint.sh: line 4: exec: /app/run.sh: Permission denied'
    - '[FATAL tini (7)] exec /app/run.sh failed: Permission denied'
  no-match:
    - 'entrypoint: configuration written'
