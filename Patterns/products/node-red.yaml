product: node-red
images: [nodered/node-red]
repository: https://github.com/node-red/node-red
data:
  - {path: /data, uid: 1000, written: true}
rules:
  - role: ready
    match:
      - 'Server now running at'
      - 'Started flows'
  - match: 'Error: port in use'
    class: port-taken
    object: '1880'
    meaning: Port 1880 is already in use.
    fix: Stop the other program or change the port.
    source: node-red/node-red packages/node_modules/@node-red/runtime/locales/en-US/runtime.json
  - match: 'Unable to listen on {address}'
    class: port-taken
    object: '{address}'
    meaning: The address cannot be opened.
    fix: Clear uiHost in settings.js, or free the port.
    source: node-red/node-red packages/node_modules/@node-red/runtime/locales/en-US/runtime.json
  - match: 'Missing node modules:'
    class: module-missing
    meaning: Flows use nodes that are not installed.
    fix: Install them in /data (palette manager or npm in that folder); the flows wait until then.
    source: node-red/node-red packages/node_modules/@node-red/runtime/locales/en-US/runtime.json
  - match: 'Unsupported version of {component}. Requires: {needed} Found: {found}'
    class: protocol-mismatch
    object: '{found}'
    meaning: The Node.js version is too old.
    fix: Use a newer image tag.
    source: node-red/node-red packages/node_modules/@node-red/runtime/locales/en-US/runtime.json
  - match: "EACCES: permission denied, copyfile '{from}' -> '/data/settings.js'"
    class: path-not-permitted
    object: /data
    meaning: The mounted folder does not belong to uid 1000.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:1000 /data`'
    source: libuv/libuv include/uv.h @6179e7af8; node-red/node-red-docker README.md @100a7256
  - match: 'Palette editor disabled : npm command not found'
    role: noise
    meaning: The editor runs, but cannot install nodes.
  - match: 'Use of {} is DEPRECATED. Use {} instead'
    role: noise
    meaning: Still works.
