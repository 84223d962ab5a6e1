# The errors of builds, programs and Compose that the project's files can explain.
# A line takes the first row that matches. Of the lines of a failed build, the one with the earliest row is the headline.
#
# kind: what is compared with the files (`StatedError.Kind`). Without it, the row only finds the line, or gives advice.
# {name} is what the error is about; `name:` stands in where the wording has none. {version} is a demand.
# advice: the next step, where the message alone decides it.
# needs-network: a failed download in the same output explains it. stale: the lock file is there, and out of date.
# ecosystem: the row of ecosystems.yaml for a failed import; {member} is what an installed package lacks.
# rules: the file whose rules with `states: KIND` have further wordings, so that those stand only once.
# wrong, right: for `setting`, the text in the service's settings and its replacement.

# Compose and the engine
- kind: refusal
  match:
    - 'refers to undefined {:word} {name:host}'
    - 'depends on undefined service "{name}"'
    - 'depends on undefined service {name:host}'
    - 'mapping key "{name}" already defined'
    - 'dditional property {name:word} is not allowed'
    - "dditional properties '{name}'{}not allowed"
    - 'required variable {name:host} is missing a value'
    - '^env file {name:path} not found'
    - 'service "{name}" has neither an image nor a build context'
    - 'dependency cycle detected: {name:host}'
    - 'container name "{name}" is already in use by service'
    - '^validating {}: services.{name:host} '
    - '^yaml: line {line:int}:'
    - 'failed to parse {}line {line:int}'
    - 'go-yaml load error {}L{line:int}'
    - '^yaml: while {}line {line:int}'
    - '^validating {name:path}: '
    - '^services.{name}.{} must be '
    - '^services.{name}.{}: unexpected type'
    - '^invalid interpolation format for services.{name:host}'
- {kind: mount-target, match: ["invalid mount path: '{name}' mount path must be absolute"]}
- {kind: group, match: ['nable to find group {name:host}']}
- {kind: user, match: ['nable to find user {name:host}']}
- kind: external
  match: ['etwork {name:host} declared as external', 'external volume "{name}" not found']
- kind: build-file
  match:
    - 'failed to read dockerfile: open {name:path}: no such file'
    - 'unable to prepare context: path "{name}" not found'
- kind: instruction
  match: ['unknown instruction: {name:word}']
- kind: target
  match: ['target stage "{name}" could not be found']
- kind: copy-source
  advice: Check that the build's context has {name}, and that .dockerignore does not exclude it
  match:
    - 'failed to calculate checksum of ref {}"{name}": not found'
    - 'failed to compute cache key: "{name}" not found'
    - 'excluded by .dockerignore: stat {name}: file does not exist'
    - ' failed: stat {}/docker-builder{:int}/{name}: no such file'
    - 'orbidden path outside the build context: {name:path}'
    - 'lstat {name:path}: no such file'
- match: ['no match for platform in manifest', 'no matching manifest for {} in the manifest list']
  advice: 'Take a tag that is published for this processor, or set platform: to one that it has, which then runs emulated'
- kind: base-image
  match:
    - 'failed to resolve source metadata for {name:word}: {}not found'
    - 'failed to resolve source metadata for {name:word}: pull access denied'
    - '^manifest for {name:word} not found'
    - '^pull access denied for {name},'

# apt and apk
- kind: package
  needs-network: true
  match:
    - '^Error: Unable to locate package {name:word}'
    - "^Error: Package '{name}' has no installation candidate"
    - '^E: Unable to locate package {name:word}'
    - "^E: Package '{name}' has no installation candidate"
    - '^{name:word} (missing):'
    - '^{name:word} (no such package):'
- kind: package-version
  needs-network: true
  match: [": Version '{version}' for '{name}' was not found", 'breaks: world[{name}={version}]']
- kind: release
  match:
    - "The repository '{name:word} {version:word} Release' {} a Release file"
    - 'Failed to fetch {name}/dists/{version:host}/{}404'
- {kind: package-lists, match: ['Failed to fetch {name:word}.deb {}404']}
- {kind: confirmation, match: ['ontinue{}[Y/n]{}Abort.']}
- kind: needs-root
  match:
    - '^E: {}(13: Permission denied)'
    - '^Error: {}/var/lib/{}(13: Permission denied)'
    - '^ERROR: Unable to {}: Permission denied'
- match: ['NO_PUBKEY {name:hex}', 'EXPKEYSIG {name:hex}']
  advice: Fetch the current signing key of that repository, in place of the one that the build has

# Versions of the runtime
- kind: exact-runtime
  name: ruby
  match: ['Your Ruby version is {}, but your Gemfile specified {version:rest}']
- {kind: runtime, name: ruby, match: ['requires Ruby version {version:rest}', 'requires ruby version {version}, which']}
- kind: runtime
  name: node
  match:
    - 'The engine "node" is incompatible with this module. Expected version "{version}"'
    - 'Node.js version {version} is required'
    - 'requires Node.js version {version:rest}'
    - 'requires a minimum Node.js version of {version:rest}'
    - 'requires at least Node.js {version:word}'
    - 'only supports Node.js {version:rest}'
    - 'Required: {{"node":"{version}"'
- kind: runtime
  name: go
  match: ['requires go >= {version:host}', 'module requires Go {version:host}', "invalid go version '{version}'"]
- kind: runtime
  name: python
  match:
    - "requires a different Python: {} not in '{version}'"
    - "requires Python '{version}' but"
    - 'Python version {} is not supported by the project ({version})'
    - '^RuntimeError: Python version {version} required'
- kind: runtime
  name: java
  match: ['invalid target release: {version:int}', 'release version {version:int} not supported', 'invalid source release: {version:int}']
- {kind: class-version, name: java, match: ['more recent version of the Java Runtime (class file version {version:int}']}
- kind: runtime
  name: php
  match: ['requires php {version} -> your php', 'requires php {version} but your php', 'require a PHP version "{version}"']
- {kind: runtime, name: rust, match: ['requires rustc {version:host}']}
- {kind: runtime, name: dotnet, match: ['SDK does not support targeting .NET {version:host}']}

# Lock files
- kind: lock-file
  name: package-lock.json
  match:
    - 'can only install with an existing package-lock.json'
    - 'can only install packages with an existing package-lock.json'
  advice: Run npm install in the project, and let the build copy package-lock.json
- kind: lock-file
  name: package-lock.json
  stale: true
  match:
    - 'can only install packages when your package.json and package-lock.json'
  advice: Run npm install in the project, and let the build copy package-lock.json
- kind: lock-file
  name: pnpm-lock.yaml
  match:
    - 'ERR_PNPM_NO_LOCKFILE'
  advice: Run pnpm install in the project, and let the build copy pnpm-lock.yaml
- kind: lock-file
  name: pnpm-lock.yaml
  stale: true
  match:
    - 'ERR_PNPM_OUTDATED_LOCKFILE'
    - 'ERR_PNPM_LOCKFILE_CONFIG_MISMATCH'
  advice: Run pnpm install in the project, and let the build copy pnpm-lock.yaml
- kind: lock-file
  name: yarn.lock
  match:
    - 'lockfile would have been created by this install'
  advice: Run yarn install in the project, and let the build copy yarn.lock
- kind: lock-file
  name: yarn.lock
  stale: true
  match:
    - 'Your lockfile needs to be updated'
    - 'lockfile would have been modified by this install'
  advice: Run yarn install in the project, and let the build copy yarn.lock
- kind: lock-file
  name: uv.lock
  match:
    - 'Unable to find lockfile at `uv.lock`'
  advice: Run uv lock in the project, and let the build copy uv.lock
- kind: lock-file
  name: uv.lock
  stale: true
  match:
    - 'lockfile at `uv.lock` needs to be updated'
  advice: Run uv lock in the project, and let the build copy uv.lock
- kind: lock-file
  name: poetry.lock
  match:
    - 'poetry.lock was not found'
  advice: Run poetry lock in the project, and let the build copy poetry.lock
- kind: lock-file
  name: poetry.lock
  stale: true
  match:
    - 'pyproject.toml changed significantly since poetry.lock'
  advice: Run poetry lock in the project, and let the build copy poetry.lock
- kind: lock-file
  name: Pipfile.lock
  stale: true
  match:
    - 'Your Pipfile.lock ({}) is out of date. Expected'
  advice: Run pipenv lock in the project, and let the build copy Pipfile.lock

# An error in the project's source ends a step, whatever program a script has missed before it.
- match: [': error TS{:int}', ' error CS{:int}', '^error[E{:int}]', '^[ERROR] {}.java:[', '^Type error: ']

# What a compiler or a program lacks
- kind: library
  match:
    - 'fatal error: {name:path}: No such file'
    - 'Error: {name:host} executable not found'
    - "Can't find the '{name:host} header"
    - 'headers or library files could not be found for {name:host}'
    - "No package '{name}' found"
    - "Package '{name}', required by {}not found"
    - '{name:word}: cannot open shared object file'
    - 'Error loading shared library {name:word}: No such file'
    - 'ImportError: failed to find {name:host}.  Check'
- {kind: library, name: mysql_config, match: ['Can not find valid pkg-config name', 'mysql_config not found']}
- {kind: library, name: node-gyp, match: ['Could not find any Python installation', "Can't find Python executable", 'stack Error: not found: make']}
- {kind: library, name: ruby.h, match: ["mkmf.rb can't find header files for ruby"]}
- kind: library
  name: gcc
  match: ['You have to install development tools first', 'no acceptable C compiler found', 'Unknown compiler(s)', 'linker `cc` not found']
- {kind: program, name: git, match: ['You need to install git', "Couldn't find the binary git", 'syscall spawn git', 'Bad git executable']}
- {kind: program, name: gpg, match: ['gnupg, gnupg2 and gnupg1 do not seem to be installed']}
- kind: line-ends
  match: ["\\r': No such file", "\\r’: No such file", "\\r': command not found", 'sh^M: bad interpreter', 'set: Illegal option -$']
- kind: program
  match:
    - 'exec: "{name}": executable file not found'
    - 'exec: \"{name}\": executable file not found'
    - ': exec: line {:int}: {name}: not found'
    - ': exec: {name}: not found'
    - '{name:word}: command not found'
    - '{name:word}: not found$'
    - '{name:word}: Command not found'
    - "command '{name}' failed: No such file"
    - "unable to execute '{name}': No such file"
    - "Cannot find command '{name}'"
    - "env: can't execute '{name}'"
    - "env: '{name}': No such file"
    - 'env: ‘{name}’: No such file'
    - 'spawn {name:path} ENOENT'
    - 'Cannot run program "{name}"'
    - '^make: {name:word}: No such file'
    - '{name:host} is not installed or it''s not in your PATH'
- kind: not-executable
  rules: general/shell
  match: ['exec: "{name}": permission denied', 'sh: {name:path}: Permission denied']
- {kind: exec-format, match: ['exec {name:path}: exec format error']}

# pip, npm, Go, Maven and Bundler
- match: ['error: externally-managed-environment']
  advice: 'Install into a virtual environment: RUN python3 -m venv /opt/venv, and ENV PATH=/opt/venv/bin:$PATH'
- match: ['Could not find a version that satisfies the requirement {name:word}', 'No matching distribution found for {name:word}']
  needs-network: true
- match: ['Cannot install {} because these package versions have conflicting']
  advice: Loosen one of the pins that the message names
- {kind: setting, match: ['The option "--no-dev" does not exist'], wrong: --no-dev, right: --only main}
- match: ['ERESOLVE unable to resolve', 'ERESOLVE could not resolve']
  advice: Choose versions in package.json whose peer dependencies agree; npm lists the conflict below that line
- match: ['JavaScript heap out of memory']
  advice: Give Node a larger heap for this step, with NODE_OPTIONS=--max-old-space-size=4096, if the machine has that memory
- match: ['Error relocating {}: symbol not found']
  advice: 'Take a base image of Debian, such as the slim variant: this binary needs glibc, which Alpine lacks'
- match: ['missing go.sum entry', 'updates to go.mod needed']
  advice: Run go mod tidy in the project, and copy go.sum together with go.mod
- {kind: path, name: go.mod, match: ['go.mod file not found', 'go: no modules specified']}
- {kind: path, name: pom.xml, match: ['there is no POM in this directory']}
- {kind: path, name: Gemfile, match: ['Could not locate Gemfile']}
- {kind: path, name: composer.json, match: ['could not find a composer.json file']}
- {kind: path, name: pyproject.toml, match: ['could not find a pyproject.toml file', 'No `pyproject.toml` found']}
- {kind: path, name: prisma/schema.prisma, match: ['Could not find Prisma Schema']}
- {kind: bundler, match: ["Could not find 'bundler' ({version}) required by"]}
- match: ['Your bundle only supports platforms {} local platform is {name:host}. Add']
  advice: Run bundle lock --add-platform {name} in the project
- match: ['501{}HTTPS Required', 'maven-default-http-blocker']
  advice: Give Maven the https address of that repository

# Modules and paths
- kind: member
  ecosystem: Python
  match: ["cannot import name '{member}' from '{name}'{}-packages/"]
- kind: member
  ecosystem: Node
  match: ["The requested module '{name}' does not provide an export named '{member}'"]
- kind: attribute
  ecosystem: Python
  match:
    - "AttributeError: module '{name}' has no attribute '{member}'"
    - "AttributeError: '{name}' object has no attribute '{member}'"
- {kind: module, ecosystem: Node, rules: general/module-missing, match: ["Cannot find package '{name}'"]}
- {kind: module, match: ['Class "{name}" not found', "Class '{name}' not found"]}
# The gem of `sinatra/reloader` is not `sinatra`, so a path decides nothing.
- {ecosystem: Ruby, match: ['cannot load such file -- {name:host} (LoadError)']}
- kind: uninstalled
  ecosystem: Ruby
  match:
    - "Could not find gem '{name:host}'{}locally"
    - "Could not find gem '{name:host} ({}locally"
    - 'Could not find {name:host}-{:int}.{} in locally installed gems'
    - 'Could not find {name:host}-{:int}.{} in any of the sources'
- kind: uninstalled
  ecosystem: PHP
  match: ["Failed opening required '{}vendor/autoload.php'", 'vendor/autoload.php): {}ailed to open stream: No such file']
- {ecosystem: Go, match: ['no required module provides package {name:path}; to add it']}
- kind: python-module
  ecosystem: Python
  rules: general/module-missing
  match: ['Could not import module "{name}"']
- match: ['cannot find package "', 'no required module provides package', 'ERROR 404: Not Found', '^curl: ({:int}) ']
- kind: denied
  rules: general/app
  match:
    - "Permission denied: '{name}'"
    - "can't open file '{name}': [Errno 13]"
    - "create directory '{name}': Permission denied"
    - 'create directory ‘{name}’: Permission denied'
    - "cannot touch '{name}': Permission denied"
    - 'create {name:path}: Permission denied'
    - 'mkdir() "{name}" failed (13'
    - 'Permission denied @ {:word} - {name:path}'
    - '{name:path} (Permission denied)'
    - "Access to the path '{name}' is denied"
- kind: path
  match:
    - 'exec: "{name}": stat {}no such file'
    - "can't open file '{name}': [Errno 2]"
    - "No such file or directory: '{name}'"
    - "no such file or directory, {:word} '{name}'"
    - "'{name}': No such file or directory"
    - 'Unable to access jarfile {name:path}'
    - 'Could not open input file: {name:path}'
    - "The application '{name}' does not exist"
    - 'File does not exist: {name:path}'
    - 'cannot open {name:path}: No such file'
    - '{name:path}: cannot execute: required file not found'
    - '{name:path}: no such file or directory'
    - '{name:path}: No such file or directory'
- kind: argument
  match: ["invalid choice: '{name}'", "No such command '{name}'", 'unknown command "{name}"', "Unknown command: '{name}'", 'unrecognized arguments: {name:word}', 'unexpected extra argument{}({name:host}']

# Tables that no migration has created
- kind: table
  match:
    - ': relation "{name}" does not exist'
    - ':  relation "{name}" does not exist'
    - ') relation "{name}" does not exist'
    - 'no such table: {name:host}'
    - "Table '{}.{name}' doesn't exist"
    - 'The table `{name}` does not exist'
    - 'unapplied migration(s)'
    - 'Migrations are pending'

# Settings with one right spelling
- kind: setting
  match: ['upstream "{name}" may not have port {port:int}']
  wrong: '//{name}:{port}'
  right: '//{name}'
- kind: setting
  match: ["requires an async driver to be used. The loaded 'psycopg2'"]
  wrong: 'postgresql://'
  right: 'postgresql+asyncpg://'
- kind: setting
  match: ["Can't load plugin: sqlalchemy.dialects:postgres$"]
  wrong: 'postgres://'
  right: 'postgresql://'

# The network
- kind: network
  match:
    - 'Temporary failure resolving'
    - 'Temporary failure in name resolution'
    - "Could not resolve '"
    - 'Failed to fetch {}ould not connect'
    - 'Failed to fetch {}Unable to connect'
    - 'Failed to fetch {}Connection failed'
    - 'Failed to fetch {}ertificate verification failed'
    - 'Network is unreachable'
    - 'WARNING: fetching {}: '
    - 'WARNING: updating and opening {}: '
    - 'temporary error (try again later)'
    - 'after connection broken by'
    - 'getaddrinfo EAI_AGAIN'
    - 'npm {:word} network request to'
  advice: 'Let the build reach that server: check its address, and the network, DNS, proxy and certificates of the engine'

# Errors that only make a headline
- match: [':{:int}: error: ', '.go:{:int}:{:int}: ', 'Module not found: ']
- match: ['^fatal: ', '^configure: error: ', '^CMake Error', '^[ERROR] Failed to execute goal', ' : Depends: ', 'Missing script: ', 'No matching version found', '404 Not Found - GET', 'Temporary failure ', 'Could not resolve ', 'not in gzip format']
- match: ['^{:host}Error: ', '^Error: ', '^Error [', '^{:host}Exception: ', '^E: {:word} ', '^gpg: {}failed']
