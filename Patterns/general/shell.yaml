rules:
  - id: shell/cannot-create
    shows: denied-path
    title: 'A program cannot create a file or folder'
    severity: error
    match:
      - 'mkdir: cannot create directory ''{path}'': Permission denied'
      - 'mkdir: cannot create directory ''{path}'': Read-only file system'
      - 'mkdir: can''t create directory ''{path}'': {why}'
      - 'touch: cannot touch ''{path}'': {why}'
      - 'sh: {:int}: cannot create {path:path}: {why}'
      - 'cannot create {path:path}: Read-only file system'
    also: [app/read-only]
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - 'mkdir: cannot create directory ''/data/x'': Permission denied'
        - 'mkdir: cannot create directory ''/data/x'': Read-only file system'
        - 'mkdir: can''t create directory ''/data/x'': Permission denied'
        - 'touch: cannot touch ''/data/x'': Permission denied'
        - 'sh: 1: cannot create /data/x: Permission denied'
        - '/app/run.sh: 3: cannot create /data/x: Read-only file system'
      no-match:
        - 'entrypoint: configuration written'

  - id: shell/cannot-fork
    title: 'No more processes can be started'
    severity: error
    match:
      - match: 'fork: retry: Resource temporarily unavailable'
        class: limit-reached
      - 'can''t fork: Resource temporarily unavailable'
      - 'sh: {:int}: Cannot fork'
      - match: 'fork: Resource temporarily unavailable'
        class: limit-reached
    unless:
      - 'postmaster'
      - 'could not fork'
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - '/app/run.sh: fork: retry: Resource temporarily unavailable'
        - 'sh: can''t fork: Resource temporarily unavailable'
        - '/bin/sh: 1: Cannot fork'
        - '/app/run.sh: fork: Resource temporarily unavailable'
      no-match:
        - 'entrypoint: configuration written'

  - id: shell/carriage-return
    title: 'A script has Windows line endings'
    severity: error
    match:
      - '$''\r'': command not found'
      - '/bin/bash^M'
      - '/bin/sh^M'
      - 'env: ''bash\r'': No such file'
      - 'env: ''sh\r'': No such file'
      - 'set: illegal option -\r'
      - 'env: ''python3\r'''
    also: [shell/command-missing, shell/entrypoint-missing]
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - '/app/entrypoint.sh: line 2: $''\r'': command not found'
        - '/bin/bash^M: bad interpreter'
        - '/bin/sh^M: bad interpreter'
        - '/usr/bin/env: ''bash\r'': No such file or directory'
        - '/usr/bin/env: ''sh\r'': No such file or directory'
        - '/app/entrypoint.sh: set: illegal option -\r'
        - '/usr/bin/env: ''python3\r'': No such file or directory'
      no-match:
        - 'entrypoint: configuration written'

  - id: shell/chown-failed
    shows: denied-path
    title: 'A script cannot change the owner or mode of a path'
    severity: error
    match:
      - 'chown: changing ownership of ''{path}'': Operation not permitted'
      - 'chown: changing ownership of ''{path}'': Permission denied'
      - 'chown: changing ownership of ''{path}'': Read-only file system'
      - 'chown: {path:path}: Operation not permitted'
      - 'chown: {path:path}: Permission denied'
      - 'chown: {path:path}: Read-only file system'
      - 'chmod: changing permissions of ''{path}'': Operation not permitted'
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - 'chown: changing ownership of ''/var/lib/mysql'': Operation not permitted'
        - 'chown: changing ownership of ''/data'': Permission denied'
        - 'chown: changing ownership of ''/data'': Read-only file system'
        - 'chown: /data: Operation not permitted'
        - 'chown: /data: Permission denied'
        - 'chown: /data/dump.rdb: Read-only file system'
        - 'chmod: changing permissions of ''/var/lib/postgresql/data'': Operation not permitted'
      no-match:
        - 'entrypoint: configuration written'

  - id: shell/command-missing
    title: 'A command is not in the image'
    severity: error
    match:
      - match: 'sh: {:int}: {command:path}: not found'
        class: start-command-broken
      - '/bin/sh: {command:path}: not found'
      - 'sh: line {:int}: {command:path}: not found'
      - 'line {:int}: {command:path}: command not found'
      - 'bash: {command:path}: command not found'
      - 'env: ''{command:path}'': No such file or directory'
      - 'exec: {command:path}: not found'
      - match: 'exec: "{command}": executable file not found in $PATH'
        class: start-command-broken
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - 'sh: 1: celery: not found'
        - '/bin/sh: celery: not found'
        - 'sh: line 1: celery: not found'
        - '/app/run.sh: line 3: celery: command not found'
        - 'bash: celery: command not found'
        - '/usr/bin/env: ''python'': No such file or directory'
        - '/docker-entrypoint.sh: exec: line 4: exec: celery: not found'
        - 'exec: "celery": executable file not found in $PATH'
      no-match:
        - 'sh: 1: cannot create /app/x: Permission denied'
        - '2026-01-05 index products not found'

  - id: shell/entrypoint-missing
    title: 'The entrypoint, or the interpreter in its #! line, does not exist'
    severity: error
    match:
      - '^exec {file:path}: no such file or directory'
      - 'exec user process caused: no such file or directory'
      - 'exec user process caused "no such file or directory"'
      - 'bad interpreter: No such file or directory'
      - 'cannot execute: required file not found'
      - 'exec {file:path} failed: No such file or directory'
    proves: >-
      Either the file or its interpreter is missing. A script with Windows line endings asks for an
      interpreter whose name ends in a carriage return.
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - 'exec /app/entrypoint.sh: no such file or directory'
        - 'standard_init_linux.go:228: exec user process caused: no such file or directory'
        - 'standard_init_linux.go:211: exec user process caused "no such file or directory"'
        - '/app/entrypoint.sh: /bin/bash^M: bad interpreter: No such file or directory'
        - 'bash: /app/entrypoint.sh: cannot execute: required file not found'
        - '[FATAL tini (7)] exec /app/entrypoint.sh failed: No such file or directory'
      no-match:
        - 'entrypoint: configuration written'

  - id: shell/exec-format
    title: 'A binary is for another CPU, or a script has no #! line'
    severity: error
    match:
      - match: 'exec format error'
        role: hint
        class: wrong-platform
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

  - id: shell/illegal-instruction
    title: 'A program used an instruction that the CPU does not have'
    severity: error
    match:
      - match: 'Illegal instruction'
        class: wrong-platform
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - '/app/run.sh: line 3:     9 Illegal instruction     (core dumped) /app/server'
      no-match:
        - 'entrypoint: configuration written'

  - id: shell/killed
    title: 'A program that a script ran was killed'
    severity: warning
    match:
      - 'line {:int}:{}Killed  '
    check: 'Check whether the program ran out of memory: the host''s `dmesg` lists such kills.'
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - '/app/run.sh: line 3:     9 Killed                  /app/server'
      no-match:
        - 'entrypoint: configuration written'

  - id: shell/library-missing
    title: 'A shared library that the program needs is not in the image'
    severity: error
    match:
      - match: 'error while loading shared libraries: {module:path}: cannot open shared object file'
        class: module-missing
      - 'Error loading shared library {module:path}: No such file or directory'
      - 'version `GLIBC_{}'' not found'
      - 'ImportError: {module:path}: cannot open shared object file'
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - '/app/server: error while loading shared libraries: libpq.so.5: cannot open shared object file: No such file or directory'
        - 'Error loading shared library libpq.so.5: No such file or directory (needed by /app/server)'
        - '/app/server: /lib/x86_64-linux-gnu/libc.so.6: version `GLIBC_2.34'' not found (required by /app/server)'
        - 'ImportError: libpq.so.5: cannot open shared object file: No such file or directory'
      no-match:
        - 'entrypoint: configuration written'

  - id: shell/not-executable
    states: not-executable
    title: 'A script or program is not executable'
    severity: error
    match:
      - '^exec {file:path}: permission denied'
      - match: 'exec user process caused: permission denied'
        class: start-command-broken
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

  - id: shell/raw-socket
    title: 'A program has no permission to open a raw socket'
    severity: error
    match:
      - match: 'socket: Operation not permitted'
        class: kernel-setting
      - 'permission denied (are you root?)'
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - 'ping: socket: Operation not permitted'
        - 'ping: permission denied (are you root?)'
      no-match:
        - 'entrypoint: configuration written'

  - id: shell/script-missing
    shows: missing-file
    title: 'The script that the shell should run is missing'
    severity: error
    match:
      - 'sh: 0: {} open {file:path}: No such file'
      - 'can''t open ''{file}'': No such file or directory'
      - 'bash: {file:path}: No such file or directory'
    unless:
      - 'can''t open file'
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - 'sh: 0: cannot open /app/start.sh: No such file'
        - '/bin/sh: can''t open ''/app/start.sh'': No such file or directory'
        - 'bash: /app/start.sh: No such file or directory'
      no-match:
        - 'entrypoint: configuration written'

  - id: shell/segmentation-fault
    title: 'A program crashed with a segmentation fault'
    severity: error
    match:
      - match: 'Segmentation fault'
        class: program-bug
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - '/app/run.sh: line 3:     9 Segmentation fault      (core dumped) /app/server'
      no-match:
        - 'entrypoint: configuration written'

  - id: shell/switch-user-failed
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

  - id: shell/user-name-unknown
    title: 'The user id that a shell asks for has no name in the image'
    severity: warning
    match:
      - 'cannot find name for user ID {uid:int}'
      - 'I have no name!'
      - 'No user exists for uid {uid:int}'
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - 'whoami: cannot find name for user ID 1234'
        - 'I have no name!@3f2a9c1b7d5e:/$'
        - 'No user exists for uid 1234'
      no-match:
        - 'entrypoint: configuration written'

  - id: shell/variable-missing
    title: 'A variable that a script needs is not set'
    severity: error
    match:
      - '{variable:word}: unbound variable'
      - '{variable:word}: parameter not set'
      - '{variable:word}: parameter null or not set'
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - '/app/run.sh: line 3: STRIPE_KEY: unbound variable'
        - '/app/run.sh: 3: STRIPE_KEY: parameter not set'
        - '/app/run.sh: line 3: STRIPE_KEY: parameter null or not set'
      no-match:
        - 'entrypoint: configuration written'

  - id: shell/waited-in-vain
    title: 'A script gave up waiting for a service'
    severity: warning
    match:
      - 'timeout occurred after waiting {seconds:int} seconds for {peer:word}'
    source: 'dash, bash, busybox, coreutils'
    examples:
      match:
        - 'wait-for-it.sh: timeout occurred after waiting 15 seconds for db:5432'
      no-match:
        - 'entrypoint: configuration written'
