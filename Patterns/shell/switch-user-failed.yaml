title: 'An entrypoint has no permission to switch users'
severity: error
match:
  - 'failed switching to "{user}": operation not permitted'
  - 'failed switching to ''{user}'': operation not permitted'
  - 'su-exec: setgroups({user}): Operation not permitted'
  - 'setpriv: setresuid failed: Operation not permitted'
  - 'setpriv: setgroups failed: Operation not permitted'
source: 'dash, bash, busybox, coreutils'
examples:
  match:
    - 'error: failed switching to "redis": operation not permitted'
    - 'error: failed switching to ''redis'': operation not permitted'
    - 'su-exec: setgroups(1000): Operation not permitted'
    - 'setpriv: setresuid failed: Operation not permitted'
    - 'setpriv: setgroups failed: Operation not permitted'
  no-match:
    - 'entrypoint: configuration written'
