product: jitsi-meet
images: [jitsi/web, jitsi/prosody, jitsi/jicofo, jitsi/jvb, jitsi/jibri, jitsi/jigasi]
repository: https://github.com/jitsi/docker-jitsi-meet
rules:
  - match: 'auth password must be set'
    class: setting-missing
    object: gen-passwords.sh
    meaning: The passwords between the components are not set.
    fix: Run ./gen-passwords.sh in the folder with .env, then recreate all containers.
    source: jitsi/docker-jitsi-meet @2e6b31d8
  - match: "directory '{path}' is not writable by the container user"
    class: path-not-permitted
    object: '{path}'
    meaning: A folder of the configuration belongs to another user.
    fix: Make the uid from the error the owner of the folder under CONFIG on the host.
    source: jitsi/docker-jitsi-meet @2e6b31d8
    examples:
      match:
        - |
          jitsi-meet-1  | directory '/config' is not writable by the container user
          jitsi-meet-1 exited with code 1
  - match: "required directory '{path}' is missing"
    class: file-missing
    object: '{path}'
    meaning: A folder of the configuration is not mounted.
    fix: Create the folders below CONFIG (~/.jitsi-meet-cfg) and mount them.
    source: jitsi/docker-jitsi-meet @2e6b31d8
  - match: 'password must be changed, check the README'
    class: setting-missing
    object: gen-passwords.sh
    meaning: The passwords between the components are still the examples.
    fix: Run ./gen-passwords.sh in the folder with .env, then recreate all containers.
    source: seen in public reports
