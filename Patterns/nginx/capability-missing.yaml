title: 'nginx lacks the capability to change an owner or user'
severity: error
match:
  - 'chown("{path}", {uid:int}) failed (1: Operation not permitted)'
  - 'setgid({gid:int}) failed (1: Operation not permitted)'
  - 'setuid({uid:int}) failed (1: Operation not permitted)'
  - 'initgroups({user}) failed (1: Operation not permitted)'
proves: 'CAP_CHOWN, CAP_SETUID or CAP_SETGID is missing.'
source: 'nginx/nginx src, and recordings of 1.22'
examples:
  match:
    - '2026/01/05 10:00:00 [emerg] 1#1: chown("/var/cache/nginx/client_temp", 101) failed (1: Operation not permitted)'
    - '2026/01/05 10:00:00 [emerg] 8#8: setgid(101) failed (1: Operation not permitted)'
    - '2026/01/05 10:00:00 [emerg] 8#8: setuid(101) failed (1: Operation not permitted)'
    - '2026/01/05 10:00:00 [emerg] 8#8: initgroups(nginx, 101) failed (1: Operation not permitted)'
  no-match:
    - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'
