product: node-express
images: [node]
refuses:
  - says: "Error: Cannot find module '{module}'"
    class: module-missing
    object: '{module}'
    means: The program or one of its packages is not in the image, or a bind mount hides node_modules.
    fix: Run npm install in the image. If the code is mounted, add the volume /app/node_modules so that the packages of the image stay visible.
    source: seen in public reports
  - says: 'getaddrinfo ENOTFOUND {host}'
    class: name-not-resolved
    object: '{host}'
    means: No service has that name on this network.
    fix: Use the name of the service in the compose file, and the same network.
    source: seen in public reports
  - says: 'listen EADDRINUSE: address already in use {address}:{port}'
    class: port-taken
    object: '{port}'
    means: The port is in use, often a second start inside the same container.
    fix: Stop the other process or change the port.
    source: libuv/libuv include/uv.h @6179e7af8
  - says: 'connect ECONNREFUSED {address}:{port}'
    class: connection-refused
    object: '{address}:{port}'
    means: Nothing listens there; 127.0.0.1 is the container itself.
    fix: Use the service name and the port inside the network; wait with depends_on and a healthcheck.
    source: libuv/libuv include/uv.h @6179e7af8
  - says: 'getaddrinfo EAI_AGAIN {host}'
    class: name-not-resolved
    object: '{host}'
    means: The name server gave no answer for now; also for a service that is not running.
    fix: Start that service first; check the DNS of Docker for outside names.
    source: libuv/libuv include/uv.h @6179e7af8
  - says: 'npm error Missing script: "{script}"'
    class: start-command-broken
    object: '{script}'
    means: package.json has no such script.
    fix: Correct the command.
    source: npm/cli lib/commands/run-script.js @780afc50e
  - says: ': invalid ELF header'
    class: wrong-platform
    object: node_modules
    means: The packages were installed on another system and then copied or mounted.
    fix: Put node_modules into .dockerignore and install inside the image.
    source: seen in public reports
  - says: 'error:0308010C:digital envelope routines::unsupported'
    class: program-bug
    object: NODE_OPTIONS
    means: The build tool is too old for this version of Node.js.
    fix: Update the build tool, or set NODE_OPTIONS=--openssl-legacy-provider.
    source: seen in public reports
  - says: 'JavaScript heap out of memory'
    class: out-of-memory
    object: NODE_OPTIONS
    means: The program needs more memory than Node.js may use.
    fix: Set NODE_OPTIONS=--max-old-space-size=4096 and a memory limit above it.
    source: seen in public reports
harmless:
  - says: 'npm notice New'
    why: News of npm; nothing is wrong.
  - says: 'DeprecationWarning: '
    why: A hint for the developer.
  - says: 'ExperimentalWarning: '
    why: A hint for the developer.
  - says: '(Use `node --trace-'
    why: A hint for the developer.
