class: start-command-broken
title: The start command cannot run
rules:
  - class: start-command-broken
    match:
      - 'unable to start container process: {cause}'
      - 'No command specified'
      - '[FATAL tini ({})] exec {cmd} failed: {cause}'
      - 'error: failed switching to ''{user}'': {cause}'
      - 'su-exec: getpwnam({user}): {cause}'
      - 'set: Illegal option -{c}'
      - 'syntax error near unexpected token `{token}'''
      - 'can''t find command ''{cmd}'''
      - 'exec: {option}: invalid option'
      - 'cannot create directory {path}: File exists'
      - 'failed to create symbolic link ''{path}'': File exists'
      - 'Command "{name}" not found'
      - 'unrecognized option: {option}'
      - 'invalid symbolic mode operator'
      - 'usermod: user ''{user}'' does not exist'
      - 'bash: -: invalid option'
      - 'sh: {}: Syntax error: {cause}'
      - '^^M: bad interpreter'
      - 'entrypoint.sh: Permission denied'
      - 'entrypoint.sh: No such file or directory'
      - 'exec {path} failed: No such file or directory'
      - 'exec {path} failed: Permission denied'
      - '[dumb-init] {path}: No such file or directory'
      - 'no matching entries in passwd file'
      - 'getpwuid(): uid not found'
      - 'unable to spawn ./run'
      - 'exec user process caused "permission denied"'
  - class: start-command-broken
    title: A command is not found
    match:
      - 'sh: {name}: not found'
      - '{name}: command not found'
      - 'exec: {name}: not found'
      - 'Failed to spawn: `{name}`'
    fix: Install the command in the image, or correct its name or PATH. A mount over the folder of the command hides it.
  - class: start-command-broken
    title: The installation of the packages broke off
    match:
      - 'npm error Exit handler never called!'
      - 'npm ERR! Exit handler never called!'
      - 'npm ERR! cb() never called!'
    fix: Run the install again and read its log. Check that it has enough memory and can reach the npm registry. Until it succeeds, the programs that the packages provide are missing.
    examples:
      match:
        - 'npm error Exit handler never called!'
  - role: hint
    class: start-command-broken
    match:
      - executable file not found
      - exec user process
      - oci runtime
      - bad interpreter
      - cannot execute
      - command not found
      - unable to start container process
      - failed switching to
      - unable to exec
      - cannot exec
      - no such command
      - is not a command
      - 'can''t execute'
      - 'permission denied: unknown'
      - required file not found
      - not recognized as an internal
      - could not find or load main class
      - missing script
      - 'entrypoint not found'
      - 'entrypoint: no such'
      - 'usage:'
      - '[command]'
      - '[options]'
      - 'shebang'
      - 'available commands'
      - 'must be run as root'
      - 'must not be run as root'
      - 'cannot be run as root'
      - 'do not run as root'
      - 'refusing to run as root'
      - 'unknown subcommand'
      - 'missing command'
      - 'bad substitution'
  - match: 'is not a {} command.'
    role: hint
    class: start-command-broken
    examples:
      match:
        - "git: 'nosuch' is not a git command. See 'git --help'."
      no-match:
        - "'json' is not a valid format for this command line option"
