title: 'A program has no permission to open a raw socket'
severity: error
match:
  - 'socket: Operation not permitted'
  - 'permission denied (are you root?)'
source: 'dash, bash, busybox, coreutils'
examples:
  match:
    - 'ping: socket: Operation not permitted'
    - 'ping: permission denied (are you root?)'
  no-match:
    - 'entrypoint: configuration written'
