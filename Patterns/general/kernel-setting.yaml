class: kernel-setting
title: A kernel setting blocks the program
rules:
  - class: kernel-setting
    match:
      - '{}: too many open files'
    meaning: A process has reached its limit of open files. It can be a server whose error this program only passes on.
    fix: >-
      Raise `ulimits: nofile` for the service that opens the files. If the error is about watching files, raise
      fs.inotify.max_user_instances on the host instead.
    examples:
      match:
        - 'ERROR cannot start weaviate: open /var/lib/weaviate/schema.db: too many open files'
  - class: kernel-setting
    match:
      - 'max virtual memory areas vm.max_map_count [{}] is too low, increase to at least [{m}]'
      - 'inotify_add_watch {}: no space left on device'
      - 'Function not implemented'
      - 'cannot set terminal process group'
      - 'clone: Operation not permitted'
      - 'unshare: operation not permitted'
      - 'sched_setaffinity: operation not permitted'
      - 'pthread_create failed'
      - 'Failed to create new OS thread'
      - 'cant start new thread'
      - '# Fatal error in , line 0'
      - 'lock memory: cannot allocate memory'
      - 'Operation not supported'
      - 'RTNETLINK answers: Permission denied'
      - 'can''t initialize {} table'
      - 'Could not fetch rule set generation id'
      - 'setgroups{}Operation not permitted'
      - 'setuid{}Operation not permitted'
      - 'setgid{}Operation not permitted'
      - 'capabilities: Operation not permitted'
      - 'mknod: {}Operation not permitted'
      - '/sys/fs/cgroup{}read-only file system'
      - 'failed to get urandom'
      - 'mountpoint for {name} not found'
  - role: hint
    class: kernel-setting
    match:
      - 'max_map_count'
      - vm.overcommit
      - vm.max
      - sysctl
      - ulimit
      - max file descriptors
      - nofile
      - seccomp
      - apparmor
      - capabilit
      - privileged
      - cgroup
      - rlimit
      - memlock
      - 'io_uring'
      - kernel too old
      - kernel version
      - 'ip_forward'
      - somaxconn
      - inotify
      - user namespace
      - memory locking
      - fs.file-max
      - iptables
      - modprobe
      - 'aio-max-nr'
      - 'libseccomp'
      - 'ipv6 is not supported'
      - 'ipv6 is disabled'
      - 'rlimits'
      - 'cannot create listening socket'
      - 'max_user_watches'
      - 'perf_event_paranoid'
      - 'cap_net'
      - 'cap_sys'
      - 'cap_ipc'
      - 'cap_add'
      - 'cap_chown'
      - ' mlock'
      - 'net_admin'
      - 'sys_admin'
      - 'net_raw'
      - 'ip6tables'
      - 'nf_tables'
      - 'hugepages'
