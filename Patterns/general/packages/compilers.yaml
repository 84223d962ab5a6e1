# C compilers, headers and linkers, which native packages of any language need.
rules:
  - match:
      - "command '{}gcc' failed: No such file"
      - "command 'cc' failed: No such file"
      - "command '{}g++' failed: No such file"
      - "unable to execute '{}gcc': No such file"
      - 'no acceptable C compiler found'
      - 'Unknown compiler(s)'
      - 'linker `cc` not found'
      - 'C compiler "gcc" not found'
      - 'No CMAKE_{}_COMPILER could be found'
      - 'You have to install development tools first'
      - ': gcc: not found'
      - ': make: not found'
    class: module-missing
    title: The image has no C compiler
    meaning: A dependency must be compiled, and slim and Alpine images have no build tools.
    fix: >-
      Install gcc and make before this step: `apt-get update && apt-get install -y build-essential` on Debian, or `apk add
      --no-cache build-base` on Alpine.
    examples:
      match:
        - "error: command 'gcc' failed: No such file or directory"

  - match:
      - 'pg_config executable not found'
      - 'fatal error: libpq-fe.h: No such file'
      - "Can't find the 'libpq-fe.h header"
      - 'Cannot find libpq-fe.h'
    class: module-missing
    title: The PostgreSQL development files are missing
    meaning: The database driver is compiled against libpq.
    fix: >-
      Install libpq-dev and build-essential (on Alpine, postgresql-dev and build-base) before this step. In Python, you can
      use psycopg2-binary instead.
    examples:
      match:
        - 'Error: pg_config executable not found.'

  - match:
      - 'Can not find valid pkg-config name'
      - 'mysql_config not found'
      - 'mysql_config: not found'
      - 'mariadb_config not found'
      - 'mysql client is missing. You may need to'
    class: module-missing
    title: The MySQL development files are missing
    meaning: The database driver is compiled against the MySQL or MariaDB client library.
    fix: >-
      Install default-libmysqlclient-dev, pkg-config and build-essential (on Alpine, mariadb-dev, pkgconf and build-base)
      before this step.
    examples:
      match:
        - 'Exception: Can not find valid pkg-config name.'

  - match: 'fatal error: Python.h: No such file'
    class: module-missing
    title: The Python headers are missing
    meaning: The distribution's Python has its headers in a separate package.
    fix: Install python3-dev (python3-devel on Red Hat) before this step.
    examples:
      match:
        - 'module.c:4:10: fatal error: Python.h: No such file or directory'

  - match:
      - 'fatal error: stdio.h: No such file'
      - 'fatal error: stdlib.h: No such file'
      - 'fatal error: limits.h: No such file'
      - 'fatal error: linux/{}.h: No such file'
    class: module-missing
    title: The headers of the C library or the kernel are missing
    meaning: The compiler was installed without the system's headers.
    fix: Install musl-dev and linux-headers on Alpine, or build-essential on Debian, before this step.
    examples:
      match:
        - 'main.c:1:10: fatal error: stdio.h: No such file or directory'

  - match:
      - 'Could not find directory of OpenSSL installation'
      - 'failed to run custom build command for `openssl-sys'
      - 'fatal error: openssl/{}.h: No such file'
    class: module-missing
    title: The OpenSSL development files are missing
    meaning: A dependency is compiled against the system's OpenSSL.
    fix: Install pkg-config and libssl-dev (on Alpine, pkgconf and openssl-dev) before this step.
    examples:
      match:
        - 'Could not find directory of OpenSSL installation, and this `-sys` crate cannot proceed'

  - match: 'fatal error: {name:path}.h: No such file'
    class: module-missing
    title: The header {name}.h is missing
    meaning: Headers come in a library's development package, such as libffi-dev for ffi.h.
    fix: Install the -dev package that has it before this step. `apt-file search {name}.h` finds the package on Debian.
    examples:
      match:
        - 'backend.c:15:10: fatal error: ffi.h: No such file or directory'

  - match:
      - "No package '{name}' found"
      - "Package '{name}', required by {}not found"
      - 'Package requirements ({name:host}) were not met'
      - 'headers or library files could not be found for {name:host}'
      - 'ld: cannot find -l{name:host}'
    class: module-missing
    title: The development files of {name} are missing
    meaning: The build compiles against this library.
    fix: >-
      Install the package that has {name}.pc before this step; its name may differ. `apt-file search /{name}.pc` finds
      it on Debian, and `apk add pc:{name}` installs it on Alpine.
    examples:
      match:
        - "No package 'libzip' found"

  - match:
      - 'Killed signal terminated program'
      - 'internal compiler error: Killed'
      - '(signal: 9, SIGKILL: kill)'
      - '/compile: signal: killed'
    class: out-of-memory
    title: The compiler was killed
    meaning: The build has most likely run out of memory.
    fix: Run fewer compiler jobs at once, for example with -j2, or give Docker more memory.
    examples:
      match:
        - 'g++: fatal error: Killed signal terminated program cc1plus'

  - match: 'The current CMakeCache.txt directory {} is different'
    class: setting-invalid
    title: The build uses a CMake cache from the host
    meaning: The host's build folder was copied into the image.
    fix: Add the build folder to .dockerignore.
    examples:
      match:
        - 'CMake Error: The current CMakeCache.txt directory /app/build is different than the directory /home/user/build where CMakeCache.txt was created.'
