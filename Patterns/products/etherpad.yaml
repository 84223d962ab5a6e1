product: etherpad
images: [etherpad/etherpad]
repository: https://github.com/ether/etherpad-lite
data:
  - {path: /opt/etherpad-lite/var, uid: 5001}
rules:
  - role: ready
    match:
      - 'Etherpad is running'
      - 'You can access your Etherpad instance at'
  - match: 'There was an error processing your settings file from {file}: {cause}'
    class: setting-invalid
    object: '{file}'
    meaning: The settings file is not valid JSON.
    fix: Correct the error at the reported position, usually a comma or a quote.
    source: ether/etherpad-lite src/node/utils/Settings.ts @b827f5b3
    examples:
      match:
        - |
          etherpad-1  | There was an error processing your settings file from /opt/etherpad-lite/settings.json: Unexpected end of JSON input
          etherpad-1 exited with code 1
  - match: "EACCES: permission denied, open '/opt/etherpad-lite/{file}'"
    class: path-not-permitted
    object: '/opt/etherpad-lite/{file}'
    meaning: Etherpad may not write a file in its folder.
    fix: 'Let the user of the container write /opt/etherpad-lite/{file}. If it is below var, run this: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 5001:0 /opt/etherpad-lite/var`'
    source: ether/etherpad#1774
  - match: 'Running Etherpad on Node {version} is not supported.'
    class: wrong-platform
    object: Node.js
    meaning: The image has too old a Node.js.
    fix: Build on the version that the line names, or use etherpad/etherpad.
    source: ether/etherpad-lite src/node/utils/NodeVersion.ts @b827f5b3
  - match: 'Skin path {path} does not exist.'
    class: file-missing
    object: '{path}'
    meaning: The chosen skin is not there, so the default one is used.
    fix: Mount the skin there or correct SKIN_NAME.
    source: ether/etherpad-lite src/node/utils/Settings.ts @b827f5b3
  - match: 'DirtyDB is used. This is not recommended for production.'
    role: noise
    meaning: It works; another database is safer.
  - match: 'Admin username and password not set in settings.json.'
    role: noise
    meaning: Only the admin page is off.
  - match: 'does not contain any value for configuration key'
    role: noise
    meaning: Unused variables of the settings file.
  - match: "This setting doesn't exist or it was removed"
    role: noise
    meaning: It is ignored.
