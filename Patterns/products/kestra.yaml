product: kestra
images: [kestra/kestra]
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
    fix: If your tasks need Docker, let the user of the container use its socket. The socket gives control of the host.
    source: seen in public reports
  - match: 'com.sun.jna.LastErrorException: [2] No such file or directory'
    class: file-missing
    object: /var/run/docker.sock
    meaning: The socket of Docker is not mounted, so tasks in containers fail.
    fix: If your tasks need Docker, mount its socket. The socket gives control of the host.
    source: seen in public reports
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
