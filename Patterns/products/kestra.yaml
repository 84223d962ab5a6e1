product: kestra
images: [kestra/kestra]
repository: https://github.com/kestra-io/kestra
data:
  - {path: /app/storage}
rules:
  - match: 'Server Running: http'
    role: ready
  - match: "Server configuration requires the '{property}' property to be defined."
    class: setting-missing
    object: '{property}'
    meaning: The configuration lacks this part.
    fix: 'Give {property} in KESTRA_CONFIGURATION or the mounted file; check that the indents of the YAML are right.'
    source: kestra-io/kestra cli/src/main/java/io/kestra/cli/ServerCommandValidator.java @58c1ca2d
  - match: 'com.sun.jna.LastErrorException: [13] Permission denied'
    class: path-not-permitted
    object: /var/run/docker.sock
    meaning: The user of the container may not use the socket of Docker, so tasks in containers fail.
    fix: >-
      Run the tasks on a separate Docker host. Decide whether to add the socket's group with group_add instead: that
      gives the container control of the host.
    source: seen in public reports
    examples:
      match:
        - |
          kestra-1  | com.sun.jna.LastErrorException: [13] Permission denied
          kestra-1 exited with code 1
  - match: 'com.sun.jna.LastErrorException: [2] No such file or directory'
    class: file-missing
    object: /var/run/docker.sock
    meaning: The socket of Docker is not mounted, so tasks in containers fail.
    fix: >-
      Run the tasks on a separate Docker host. Decide whether to mount /var/run/docker.sock instead: that gives the
      container control of the host, even with :ro.
    source: seen in public reports
    examples:
      match:
        - |
          kestra-1  | com.sun.jna.LastErrorException: [2] No such file or directory
          kestra-1 exited with code 1
  - match: "Invalid plugin path '{path}', path ignored."
    class: file-missing
    object: '{path}'
    meaning: The folder of the plugins is not there.
    fix: 'Mount it at {path}, or leave it out.'
    source: kestra-io/kestra core/src/main/java/io/kestra/core/plugins/PluginResolver.java @58c1ca2d
  - match: "Unable to load all plugin classes from '{path}'."
    class: module-missing
    object: '{path}'
    meaning: A plugin does not match this version.
    fix: Use the plugin of the same version as the image.
    source: kestra-io/kestra core/src/main/java/io/kestra/core/plugins/PluginScanner.java @58c1ca2d
