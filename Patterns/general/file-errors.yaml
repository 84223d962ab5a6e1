# The errors of builds, programs and Compose that the project's files can explain.
# A line takes the first rule that matches. Of the lines of a failed build, the one with the earliest rule is the headline.
#
# `states` has a kind (`FileErrorKind`), which says what is compared with the files, or these keys:
#   kind           `unspecified` only finds the line, or gives the `fix` of a failed build
#   name           what the error is about; by default the first placeholder other than {version}, {member} and {line}
#   needs-network  a failed download in the same output explains it
#   stale          the lock file is there, and out of date
#   ecosystem      the row of tables/ecosystems.yaml for a failed import; {member} is what an installed package lacks
#   wrong, right   for `setting`: the text in the service's settings, and its replacement
rules:
  # Compose and the engine
  - states: refusal
    match:
      - {class: engine, match: 'refers to undefined {:word} {name:host}'}
      - {class: engine, match: 'depends on undefined service "{name}"'}
      - 'depends on undefined service {name:host}'
      - {class: setting-invalid, match: 'mapping key {name} already defined'}
      - 'dditional property {name:word} is not allowed'
      - "dditional properties '{name}'{}not allowed"
      - 'required variable {VARIABLE} is missing a value'
      - '^env file {name:path} not found'
      - '^no port specified: {name}<empty>'
      - {class: engine, match: 'service "{name}" has neither an image nor a build context'}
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
    examples:
      match:
        - 'no port specified: 80:<empty>'
  - states: mount-target
    match: "invalid mount path: '{name}' mount path must be absolute"
  - states: group
    match: 'nable to find group {name:host}'
  - states: user
    match: 'nable to find user {name:host}'
  - states: external
    match:
      - 'network {name} declared as external, but could not be found'
      - 'Network {name:host} declared as external'
      - 'external volume "{name}" not found'
  - states: build-file
    match:
      - 'failed to read dockerfile: open {name:path}: no such file'
      - 'unable to prepare context: path "{name}" not found'
  - states: instruction
    match: 'unknown instruction: {name:word}'
  - states: target
    match: 'target stage "{name}" could not be found'
  - states: copy-source
    match:
      - 'failed to calculate checksum of ref {}"{name}": not found'
      - 'failed to compute cache key: "{name}" not found'
      - 'excluded by .dockerignore: stat {name}: file does not exist'
      - ' failed: stat {}/docker-builder{:int}/{name}: no such file'
      - 'orbidden path outside the build context: {name:path}'
      - 'lstat {name:path}: no such file'
    fix: Check that the build's context has {name}, and that .dockerignore does not exclude it
  - states: unspecified
    match:
      - 'no match for platform in manifest'
      - 'no matching manifest for {platform} in the manifest list entries'
    examples:
      match:
        - |
          #8 [4/5] RUN crane pull shop
          #8 1.234 no match for platform in manifest
          #8 ERROR: process "/bin/sh -c crane pull shop" did not complete successfully: exit code: 1
  - states: base-image
    match:
      - 'failed to resolve source metadata for {name:word}: {}not found'
      - 'failed to resolve source metadata for {name:word}: pull access denied'
      - {class: engine, match: 'manifest for {image} not found: {cause}'}
      - {class: engine, match: "pull access denied for {image}, repository does not exist or may require 'docker login'"}

  # apt and apk
  - states: {kind: package, needs-network: true}
    match:
      - "^Error: Package '{name}' has no installation candidate"
      - 'Unable to locate package {name:word}'
      - "^E: Package '{name}' has no installation candidate"
      - '^{name:word} (missing):'
      - '^{name:word} (no such package):'
  - states: {kind: package-version, needs-network: true}
    match:
      - ": Version '{version}' for '{name}' was not found"
      - 'breaks: world[{name}={version}]'
  - states: release
    match:
      - "The repository '{name:word} {version:word} Release' {} a Release file"
      - 'Failed to fetch {name}/dists/{version:host}/{}404'
  - states: package-lists
    match: 'Failed to fetch {name:word}.deb {}404'
  - states: confirmation
    match: 'ontinue{}[Y/n]{}Abort.'
  - states: needs-root
    match:
      - '^E: {}(13: Permission denied)'
      - '^Error: {}/var/lib/{}(13: Permission denied)'
      - '^ERROR: Unable to {}: Permission denied'
  - states: unspecified
    match:
      - 'NO_PUBKEY {name:hex}'
      - 'EXPKEYSIG {name:hex}'
    fix: Fetch the current signing key of that repository, in place of the one that the build has

  # Versions of the runtime
  - states: {kind: exact-runtime, name: ruby}
    match:
      - {class: module-missing, match: 'your Gemfile specified {version:rest}'}
  - states: {kind: runtime, name: ruby}
    match:
      - 'requires Ruby version {version:rest}'
      - 'requires ruby version {version}, which'
    fix: Use a base image with the required Ruby version, or pin a version of the gem that supports the image's
    examples:
      match:
        - |
          #8 [4/5] RUN gem install rails
          #8 1.234 rails requires Ruby version >= 3.2.0. The current ruby version is 2.7.8.
          #8 ERROR: process "/bin/sh -c gem install rails" did not complete successfully: exit code: 1
  - states: {kind: runtime, name: node}
    match:
      - 'The engine "node" is incompatible with this module. Expected version "{version}"'
      - 'Node.js version {version} is required'
      - 'requires Node.js version {version:rest}'
      - 'requires a minimum Node.js version of {version:rest}'
      - 'requires at least Node.js {version:word}'
      - 'only supports Node.js {version:rest}'
      - 'Required: {{"node":"{version}"'
    fix: Change the tag after FROM to a Node version in the required range
    examples:
      match:
        - |
          #8 [4/5] RUN npm ci
          #8 1.234 Prisma only supports Node.js >= 18.18.
          #8 ERROR: process "/bin/sh -c npm ci" did not complete successfully: exit code: 1
  - states: {kind: runtime, name: go}
    match:
      - 'requires go >= {version:host}'
      - 'module requires Go {version:host}'
      - "invalid go version '{version}'"
  - states: {kind: runtime, name: python}
    match:
      - "requires a different Python: {} not in '{version}'"
      - "requires Python '{version}' but"
      - 'Python version {} is not supported by the project ({version})'
      - '^RuntimeError: Python version {version} required'
  - states: {kind: runtime, name: java}
    match:
      - 'invalid target release: {version:int}'
      - 'release version {version:int} not supported'
      - 'invalid source release: {version:int}'
  - states: {kind: class-version, name: java}
    match: 'more recent version of the Java Runtime (class file version {version:int}'
  - states: {kind: runtime, name: php}
    match:
      - 'requires php {version} -> your php'
      - 'requires php {version} but your php'
      - 'require a PHP version "{version}"'
  - states: {kind: runtime, name: rust}
    match: 'requires rustc {version:host}'
  - states: {kind: runtime, name: dotnet}
    match: 'SDK does not support targeting .NET {version:host}'

  # Lock files
  - states: {kind: lock-file, name: package-lock.json}
    match:
      - 'can only install with an existing package-lock.json'
      - 'can only install packages with an existing package-lock.json'
    fix: Run npm install in the project, and let the build copy package-lock.json
  - states: {kind: lock-file, name: package-lock.json, stale: true}
    match:
      - 'can only install packages when your package.json and package-lock.json'
      - 'npm {:word} Missing: {} from lock file'
      - "npm {:word} Invalid: lock file's {} does not satisfy"
    fix: Run npm install in the project, and let the build copy package-lock.json
  - states: {kind: lock-file, name: pnpm-lock.yaml}
    match: 'ERR_PNPM_NO_LOCKFILE'
    fix: Run pnpm install in the project, and let the build copy pnpm-lock.yaml
  - states: {kind: lock-file, name: pnpm-lock.yaml, stale: true}
    match:
      - 'ERR_PNPM_OUTDATED_LOCKFILE'
      - 'ERR_PNPM_LOCKFILE_CONFIG_MISMATCH'
    fix: Run pnpm install in the project, and let the build copy pnpm-lock.yaml
  - states: {kind: lock-file, name: yarn.lock}
    match: 'lockfile would have been created by this install'
    fix: Run yarn install in the project, and let the build copy yarn.lock
  - states: {kind: lock-file, name: yarn.lock, stale: true}
    match:
      - 'Your lockfile needs to be updated'
      - 'lockfile would have been modified by this install'
    fix: Run yarn install in the project, and let the build copy yarn.lock
  - states: {kind: lock-file, name: uv.lock}
    match: 'Unable to find lockfile at `uv.lock`'
    fix: Run uv lock in the project, and let the build copy uv.lock
  - states: {kind: lock-file, name: uv.lock, stale: true}
    match: 'lockfile at `uv.lock` needs to be updated'
    fix: Run uv lock in the project, and let the build copy uv.lock
  - states: {kind: lock-file, name: poetry.lock}
    match: 'poetry.lock was not found'
    fix: Run poetry lock in the project, and let the build copy poetry.lock
  - states: {kind: lock-file, name: poetry.lock, stale: true}
    match: 'pyproject.toml changed significantly since poetry.lock'
  - states: {kind: lock-file, name: Pipfile.lock, stale: true}
    match: 'Your Pipfile.lock ({}) is out of date. Expected'

  # An error in the project's source ends a step, whatever program a script has missed before it.
  - states: unspecified
    match:
      - ': error TS{:int}'
      - ' error CS{:int}'
      - '^error[E{:int}]'
      - '^[ERROR] {}.java:['
      - '^Type error: '

  # What a compiler or a program lacks
  - states: library
    match:
      - 'fatal error: {name:path}: No such file'
      - 'Error: {name:host} executable not found'
      - "Can't find the '{name:host} header"
      - 'headers or library files could not be found for {name:host}'
      - "No package '{name}' found"
      - "Package '{name}', required by {}not found"
      - {class: module-missing, match: '{library:path}: cannot open shared object file: No such file or directory'}
      - '{name:word}: cannot open shared object file'
      - 'Error loading shared library {name:word}: No such file'
      - 'ImportError: failed to find {name:host}.  Check'
  - states: {kind: library, name: mysql_config}
    match:
      - 'Can not find valid pkg-config name'
      - 'mysql_config not found'
  - states: {kind: library, name: node-gyp}
    match:
      - 'Could not find any Python installation'
      - "Can't find Python executable"
      - 'stack Error: not found: make'
  - states: {kind: library, name: ruby.h}
    match: "mkmf.rb can't find header files for ruby"
  - states: {kind: library, name: gcc}
    match:
      - 'You have to install development tools first'
      - 'no acceptable C compiler found'
      - 'Unknown compiler(s)'
      - 'linker `cc` not found'
  - states: {kind: program, name: git}
    match:
      - 'You need to install git'
      - "Couldn't find the binary git"
      - 'syscall spawn git'
      - 'Bad git executable'
  - states: {kind: program, name: gpg}
    match: 'gnupg, gnupg2 and gnupg1 do not seem to be installed'
  - states: line-ends
    match:
      - '\r'': No such file or directory'
      - '\r’: No such file or directory'
      - '\r'': command not found'
      - 'sh^M: bad interpreter'
      - 'set: Illegal option -$'
  - states: program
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
      - "{name:host} is not installed or it's not in your PATH"
    fix: Install {name} in this stage before the step, or correct its name or PATH. If it is a script of the project, check that it is copied and has LF line endings
    examples:
      match:
        - |
          #8 [4/5] RUN make
          #8 1.234 make: protoc: No such file or directory
          #8 ERROR: process "/bin/sh -c make" did not complete successfully: exit code: 1
  - states: not-executable
    match:
      - {class: start-command-broken, match: 'exec: "{path}": permission denied'}
      - 'sh: {name:path}: Permission denied'
    fix: Make {name} executable with chmod +x before this step
    examples:
      match:
        - |
          #8 [4/5] RUN tools/generate
          #8 1.234 sh: tools/generate: Permission denied
          #8 ERROR: process "/bin/sh -c tools/generate" did not complete successfully: exit code: 1
  - states: exec-format
    match:
      - 'exec {path:path}: exec format error'

  # pip, npm, Go, Maven and Bundler
  - states: unspecified
    match: 'error: externally-managed-environment'
    fix: 'Install into a virtual environment: RUN python3 -m venv /opt/venv, and ENV PATH=/opt/venv/bin:$PATH'
  - states: {kind: unspecified, needs-network: true}
    match:
      - 'Could not find a version that satisfies the requirement {name:word}'
      - {class: module-missing, match: 'No matching distribution found for {name:word}'}
  - states: unspecified
    match: 'Cannot install {} because these package versions have conflicting'
    fix: Loosen one of the pins that the message names
  - states: {kind: setting, wrong: '--no-dev', right: '--only main'}
    match: 'The option "--no-dev" does not exist'
  - states: unspecified
    match:
      - 'ERESOLVE unable to resolve'
      - 'ERESOLVE could not resolve'
    fix: Choose versions in package.json whose peer dependencies agree; npm lists the conflict below that line
  - states: unspecified
    match:
      - {class: out-of-memory, match: 'FATAL ERROR: {} Allocation failed - JavaScript heap out of memory'}
    fix: Give Node a larger heap for this step, with NODE_OPTIONS=--max-old-space-size=4096, if the machine has that memory
  - states: unspecified
    match:
      - 'Error relocating {path}: {symbol}: symbol not found'
    examples:
      match:
        - |
          #8 [4/5] RUN ./tool
          #8 1.234 Error relocating /app/tool: fcntl64: symbol not found
          #8 ERROR: process "/bin/sh -c ./tool" did not complete successfully: exit code: 1
  - states: unspecified
    match:
      - 'missing go.sum entry'
      - 'updates to go.mod needed'
    fix: Run go mod tidy in the project, and copy go.sum together with go.mod
  - states: {kind: path, name: go.mod}
    match:
      - 'go.mod file not found'
      - 'go: no modules specified'
  - states: {kind: path, name: pom.xml}
    match: 'there is no POM in this directory'
  - states: {kind: path, name: Gemfile}
    match:
      - 'Could not locate Gemfile'
  - states: {kind: path, name: composer.json}
    match: 'could not find a composer.json file'
  - states: {kind: path, name: pyproject.toml}
    match:
      - 'could not find a pyproject.toml file'
      - 'No `pyproject.toml` found'
  - states: {kind: path, name: prisma/schema.prisma}
    match: 'Could not find Prisma Schema'
  - states: bundler
    match: "Could not find 'bundler' ({version}) required by"
  - states: unspecified
    match: 'Your bundle only supports platforms {} local platform is {name:host}. Add'
    fix: Run bundle lock --add-platform {name} in the project
  - states: unspecified
    match:
      - '501{}HTTPS Required'
      - 'maven-default-http-blocker'
    fix: Give Maven the https address of that repository
  - states: unspecified
    match: 'ext-{name:host} {}it is missing from your system'
    fix: Install PHP's extension {name} before this step, with docker-php-ext-install or pecl in the official image
  - states: unspecified
    match: 'Cannot find a Java installation on your machine{}languageVersion={version:int}'
    fix: Take a base image with JDK {version}, which the toolchain of the Gradle build asks for

  # Modules and paths
  - states: {kind: member, ecosystem: Python}
    match: "cannot import name '{member}' from '{name}'{}-packages/"
  - states: {kind: member, ecosystem: Node}
    match: "The requested module '{name}' does not provide an export named '{member}'"
  - states: {kind: attribute, ecosystem: Python}
    match:
      - "AttributeError: module '{name}' has no attribute '{member}'"
      - "AttributeError: '{name}' object has no attribute '{member}'"
  - states: {kind: module, ecosystem: Node}
    match:
      - {class: module-missing, match: "Cannot find module '{name}'"}
      - {class: module-missing, match: "Cannot find package '{name}' imported from {path}"}
  - states: module
    match:
      - {class: module-missing, match: 'Class "{name}" not found'}
      - "Class '{name}' not found"
      - 'Could not find or load main class {name:host}'
      - 'java.lang.ClassNotFoundException: {name:host}'
    examples:
      match:
        - 'Error: Could not find or load main class shop.Main'
  # The gem of `sinatra/reloader` is not `sinatra`, so a path decides nothing.
  - states: {kind: unspecified, ecosystem: Ruby}
    match: 'cannot load such file -- {name:host} (LoadError)'
  - states: {kind: uninstalled, ecosystem: Ruby}
    match:
      - "Could not find gem '{name:host}'{}locally"
      - "Could not find gem '{name:host} ({}locally"
      - 'Could not find {name:host}-{:int}.{} in locally installed gems'
      - 'Could not find {name:host}-{:int}.{} in any of the sources'
  - states: {kind: uninstalled, ecosystem: PHP}
    match:
      - "Failed opening required '{}vendor/autoload.php'"
      - 'vendor/autoload.php): {}ailed to open stream: No such file'
  - states: {kind: unspecified, ecosystem: Go}
    match: 'no required module provides package {name:path}; to add it'
  - states: {kind: python-module, ecosystem: Python}
    match:
      - {class: module-missing, match: 'No module named {name:word}'}
      - 'Could not import module "{name}"'
  - states: unspecified
    match:
      - 'ERROR 404: Not Found'
      - 'The requested URL returned error: 404'
      - 'wget: server returned error: HTTP/1.1 404'
    fix: Update the URL of the download. Its version may have been removed, or a variable in it may be empty
    examples:
      match:
        - |
          #8 [4/5] RUN wget https://example.org/tool.tgz
          #8 1.234 wget: server returned error: HTTP/1.1 404 Not Found
          #8 ERROR: process "/bin/sh -c wget https://example.org/tool.tgz" did not complete successfully: exit code: 1
  - states: unspecified
    match:
      - 'cannot find package "'
      - 'no required module provides package'
      - '^curl: ({:int}) '
  - states: denied
    match:
      - "Permission denied: '{name}'"
      - "can't open file '{name}': [Errno 13]"
      - "create directory '{name}': Permission denied"
      - 'create directory ‘{name}’: Permission denied'
      - "cannot touch '{name}': Permission denied"
      - 'create {name:path}: Permission denied'
      - 'mkdir() "{name}" failed (13'
      - {class: path-not-permitted, match: 'Permission denied @ {} - {path:path}'}
      - {class: path-not-permitted, match: '{path:path} (Permission denied)'}
      - {class: path-not-permitted, match: "Access to the path '{path}' is denied."}
    fix: Run this step before the USER instruction, or make that user the owner of the folder with COPY --chown or RUN chown
    examples:
      match:
        - |
          #8 [4/5] RUN touch /app/ready
          #8 1.234 touch: cannot touch '/app/ready': Permission denied
          #8 ERROR: process "/bin/sh -c touch /app/ready" did not complete successfully: exit code: 1
  - states: path
    match:
      - 'exec: "{cmd}": stat {}: no such file or directory'
      - {class: file-missing, match: "{}: can't open file '{path}': [Errno 2] No such file or directory"}
      - "can't open file '{name}': [Errno 2]"
      - "No such file or directory: '{name}'"
      - {class: file-missing, match: "ENOENT: no such file or directory, {} '{path}'"}
      - "'{name}': No such file or directory"
      - {class: file-missing, match: 'Error: Unable to access jarfile {path:path}'}
      - {class: file-missing, match: 'Could not open input file: {path:path}'}
      - {class: file-missing, match: "The application '{path}' does not exist."}
      - 'File does not exist: {name:path}'
      - 'cannot open {name:path}: No such file'
      - {class: start-command-broken, match: '{script:path}: cannot execute: required file not found'}
      - '{name:path}: no such file or directory'
      - '{name:path}: No such file or directory'
    fix: Check that an earlier step copies or creates the missing file, that WORKDIR is the right folder, and that .dockerignore does not exclude it
    examples:
      match:
        - |
          #8 [4/5] RUN chmod +x start.sh
          #8 1.234 chmod: cannot access 'start.sh': No such file or directory
          #8 ERROR: process "/bin/sh -c chmod +x start.sh" did not complete successfully: exit code: 1
  - states: argument
    match:
      - "invalid choice: '{name}'"
      - "No such command '{name}'"
      - 'unknown command "{name}"'
      - "Unknown command: '{name}'"
      - 'unrecognized arguments: {args:word}'
      - 'unexpected extra argument{}({name:host}'

  # Tables that no migration has created
  - states: table
    match:
      - ': relation "{name}" does not exist'
      - ':  relation "{name}" does not exist'
      - ') relation "{name}" does not exist'
      - {class: database-not-prepared, match: 'no such table: {name:host}'}
      - {class: database-not-prepared, match: "Table '{}.{name}' doesn't exist"}
      - 'The table `{name}` does not exist'
      - {class: database-not-prepared, match: 'You have {} unapplied migration(s).'}
      - {class: database-not-prepared, match: 'Migrations are pending. To resolve this issue, run:'}

  # Settings with one right spelling
  - states: {kind: setting, wrong: '//{name}:{port}', right: '//{name}'}
    match: 'upstream "{name}" may not have port {port:int}'
  - states: {kind: setting, wrong: 'postgresql://', right: 'postgresql+asyncpg://'}
    match: "requires an async driver to be used. The loaded 'psycopg2'"
  - states: {kind: setting, wrong: 'postgres://', right: 'postgresql://'}
    match: "Can't load plugin: sqlalchemy.dialects:postgres$"

  # The network
  - states: network
    match:
      - "Temporary failure resolving '{host}'"
      - 'Temporary failure in name resolution'
      - "Could not resolve '"
      - 'Failed to fetch {}ould not connect'
      - 'Failed to fetch {}Unable to connect'
      - 'Failed to fetch {}Connection failed'
      - 'Failed to fetch {}ertificate verification failed'
      - {class: peer-unreachable, match: 'Network is unreachable'}
      - 'WARNING: fetching {}: '
      - 'WARNING: updating and opening {}: '
      - 'temporary error (try again later)'
      - 'after connection broken by'
      - 'getaddrinfo EAI_AGAIN'
      - 'npm {:word} network request to'
    fix: Check the address in the error, and then Docker's network, DNS, proxy and certificate settings
    examples:
      match:
        - |
          #8 [4/5] RUN ./fetch
          #8 1.234 connect: Network is unreachable
          #8 ERROR: process "/bin/sh -c ./fetch" did not complete successfully: exit code: 1

  # Errors that only make a headline
  - states: unspecified
    match:
      - ':{:int}: error: '
      - '.go:{:int}:{:int}: '
      - 'Module not found: '
  - states: unspecified
    match:
      - '^fatal: '
      - '^configure: error: '
      - '^CMake Error'
      - '^[ERROR] Failed to execute goal'
      - ' : Depends: '
      - 'Missing script: "{name}"'
      - 'No matching version found'
      - '404 Not Found - GET'
      - 'Temporary failure '
      - 'Could not resolve '
      - match: 'not in gzip format'
        class: data-damaged
        replaces-data: true
        examples:
          no-match:
            - 'not in gzip format: Permission denied'
  - states: unspecified
    match:
      - '^{:host}Error: '
      - '^Error: '
      - '^Error ['
      - '^{:host}Exception: '
      - '^E: {:word} '
      - '^gpg: {}failed'
  # Scripts often tolerate these, so any other error goes first.
  - states: unspecified
    match:
      - "^groupadd: GID '{name:int}' already exists"
      - '^useradd: UID {name:int} is not unique'
    fix: Use the account or group that has the id {name} in the base image, or choose a free id
