title: 'An attacker tries to write files through Redis'
explanation: >-
  Redis was told to save its data to a system folder, such as the one for cron jobs. Normal
  applications never do this. Someone can reach this Redis from outside without a password, and is
  trying to run commands.
class: setting-missing
applies-to: redis
evidence:
  - {finding: redis/saves-into-system-folder, decisive: true, expected: true}
  - redis/save-not-permitted
  - redis/background-save-failed
leads-to:
  - redis/snapshot-failed
explains:
  - redis/writes-refused
  - redis/background-save-failed
  - redis/save-not-permitted
confused-with:
  - cause: docker/volume-not-writable
    because: 'it is not a Redis folder; write access to it would let the attacker in'
next-check:
  command: '{redis.redis-cli} config get dir'
  why: 'this command shows the folder that it was told to save into'
remedy:
  title: 'Close the port, and start from a clean container'
  danger: >-
    Do not give Redis write access to that folder. If any of the attacker's writes succeeded, the
    commands may already have run. Also check the host's cron jobs and SSH keys.
  steps:
    - do: 'Stop publishing the port. The services of the stack can still reach Redis'
      set: {'ports.{inner-port}': null}
      of: redis
      otherwise:
        do: 'Check where the port is published, and remove that entry from ports:'
        command: 'docker port {redis.container}'
    - do: 'Recreate the container from its image; the volume is kept'
      operation: force-recreate
      of: redis
      check: '{redis.redis-cli} config get dir'
      expect: /data
    - do: "Look for Redis keys that you do not recognize. The attacker's keys contain cron jobs or SSH keys"
      command: '{redis.redis-cli} --scan | head -50'
    - do: 'Check the host for cron jobs and SSH keys that you do not recognize'
      command: |-
        crontab -l || true
        ls -la /etc/cron.d || true
        cat ~/.ssh/authorized_keys || true
source: 'see the sources of its signatures'
