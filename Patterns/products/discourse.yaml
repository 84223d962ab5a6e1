product: discourse
images: [discourse/base, bitnami/discourse]
repository: https://github.com/discourse/discourse_docker
data:
  - {path: /var/discourse/shared/standalone}
rules:
  - role: ready
    match:
      - 'Listening on 0.0.0.0:3000'
  - match: 'YAML syntax error. Please check your containers/*.yml config files.'
    class: setting-invalid
    object: app.yml
    meaning: The file cannot be read.
    fix: Correct the indentation.
    source: discourse/discourse_docker launcher @e071c2c
  - match: 'Cannot connect to the docker daemon - verify it is running and you have access'
    class: engine
    object: docker
    meaning: Docker does not run or the user may not use it.
    fix: Start Docker and run the launcher as root.
    source: discourse/discourse_docker launcher @e071c2c
  - match: 'Your Docker installation is not using a supported storage driver.'
    class: engine
    object: storage driver
    meaning: The storage driver can break the installation.
    fix: 'Save the images and container files that you need first: changing the storage driver hides all existing images and containers on this host. Then switch Docker to overlay2.'
    source: discourse/discourse_docker launcher @e071c2c
    examples:
      match:
        - |
          discourse-1  | Your Docker installation is not using a supported storage driver.
          discourse-1 exited with code 1
  - match: 'Kernel version {version} not supported, please upgrade to at least {needed}'
    class: engine
    object: '{version}'
    meaning: The host is too old.
    fix: Upgrade the host.
    source: discourse/discourse_docker launcher @e071c2c
  - match: '{file} does not exist or is not readable.'
    class: file-missing
    object: '{file}'
    meaning: The container definition is not there.
    fix: Run discourse-setup or copy a sample to containers/app.yml.
    source: discourse/discourse_docker launcher @e071c2c
  - match: '32bit arm is not supported.'
    class: wrong-platform
    object: armhf
    meaning: The processor type is not supported.
    fix: Use a 64-bit system.
    source: discourse/discourse_docker launcher @e071c2c
