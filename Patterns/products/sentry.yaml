product: sentry
images: [getsentry/sentry, ghcr.io/getsentry/sentry]
repository: https://github.com/getsentry/self-hosted
rules:
  - match: "You're all done! Run the following command to get Sentry running:"
    role: ready
  - match: 'FAIL: Required minimum RAM available to Docker is {needed} MB, found {found} MB'
    class: out-of-memory
    object: '{found}'
    meaning: The machine has too little memory for the full stack.
    fix: Give more memory, or set COMPOSE_PROFILES to errors-only.
    source: getsentry/self-hosted install/check-minimum-requirements.sh @89a143f8
  - match: 'FAIL: Required minimum CPU cores available to Docker is {needed}, found {found}'
    class: limit-reached
    object: '{found}'
    meaning: The machine has too few processors.
    fix: Give the machine more processors.
    source: getsentry/self-hosted install/check-minimum-requirements.sh @89a143f8
  - match: 'The CPU your machine is running on does not support the SSE 4.2 instruction set'
    class: wrong-platform
    object: SSE 4.2
    meaning: ClickHouse cannot run on this (virtual) processor.
    fix: Give the virtual machine the host's processor type.
    source: getsentry/self-hosted install/check-minimum-requirements.sh @89a143f8
  - match: 'FAIL: Expected minimum docker version to be {needed} but found {found}'
    class: engine
    object: '{found}'
    meaning: Docker is too old.
    fix: Upgrade Docker to version {needed} or later.
    source: getsentry/self-hosted install/check-minimum-requirements.sh @89a143f8
    examples:
      match:
        - |
          sentry-1  | FAIL: Expected minimum docker version to be 19.03.6 but found 18.09.1
          sentry-1 exited with code 1
  - match: 'FAIL: Expected minimum {compose} version to be {needed} but found {found}'
    class: engine
    object: '{found}'
    meaning: Compose is too old.
    fix: Install a newer Compose plugin.
    source: getsentry/self-hosted install/check-minimum-requirements.sh @89a143f8
    examples:
      match:
        - |
          sentry-1  | FAIL: Expected minimum docker compose version to be 2.32.2 but found 2.20.0
          sentry-1 exited with code 1
  - match: 'Seems like you are not using the latest commit from the self-hosted repository.'
    class: data-version
    object: master
    meaning: The checkout is out of date.
    fix: Check out a release tag of the repository, and run the installer again.
    source: getsentry/self-hosted install/check-latest-commit.sh @89a143f8
    examples:
      match:
        - |
          sentry-1  | Seems like you are not using the latest commit from the self-hosted repository.
          sentry-1 exited with code 1
  - match: "`system.secret-key` MUST be set. Use 'sentry config generate-secret-key' to get one."
    class: setting-missing
    object: system.secret-key
    meaning: The secret is missing.
    fix: Run install.sh, which generates it, or set it in config.yml.
    source: getsentry/sentry src/sentry/runner/initializer.py @002f48ad5d24
    examples:
      match:
        - |
          sentry-1  | `system.secret-key` MUST be set. Use 'sentry config generate-secret-key' to get one.
          sentry-1 exited with code 1
  - match: 'PyMemcacheCache is no longer safe to use.'
    class: setting-invalid
    object: sentry.conf.py
    meaning: An old cache setting can stop the consumers.
    fix: Let the installer change it, or replace the name by hand.
    source: getsentry/self-hosted install/check-memcached-backend.sh @89a143f8
  - match: 'sentry/requirements.txt is deprecated, use sentry/enhance-image.sh'
    role: noise
    meaning: Old way of adding packages.
