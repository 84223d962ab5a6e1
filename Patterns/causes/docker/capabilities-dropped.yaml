title: 'The container lacks a Linux capability'
explanation: >-
  Capabilities are the separate privileges of root, and cap_drop takes them away from a container.
  Switching to another user requires CHOWN, SETUID and SETGID, ports below 1024 require
  NET_BIND_SERVICE, and ping requires NET_RAW.
class: kernel-setting
general: true
evidence:
  - {finding: nginx/capability-missing, decisive: true}
  - {finding: shell/switch-user-failed, decisive: true}
  - {finding: shell/raw-socket, counts: 2}
  - nginx/bind-not-permitted
  - app/bind-not-permitted
  - haproxy/cannot-bind
  - shell/chown-failed
  - container/capabilities-dropped
  - {finding: compose/cap-drop-needed, counts: 2}
requires:
  - nginx/capability-missing
  - shell/switch-user-failed
  - shell/raw-socket
  - nginx/bind-not-permitted
  - app/bind-not-permitted
  - shell/chown-failed
  - haproxy/cannot-bind
risk-when:
  - finding: compose/cap-drop-needed
    explanation: >-
      cap_drop removes {compose/cap-drop-needed:missing} from {compose/cap-drop-needed}, whose image needs that to
      start
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - docker/volume-not-writable
explains: [a-stopped-service]
next-check:
  command: "docker inspect --format '{{.HostConfig.CapDrop}} {{.HostConfig.CapAdd}}' {container}"
  why: 'this command shows the dropped and the added capabilities'
remedy:
  title: 'Run without root, or allow only the missing capabilities'
  steps:
    - do: >-
        Keep cap_drop, and use a variant of the image that runs without root. Otherwise decide whether to list
        {compose/cap-drop-needed:missing} under cap_add: that lets root in the container act as its other users
      otherwise:
        - do: >-
            Keep cap_drop, and run the program without root on a port above 1023. Otherwise decide whether to list the
            missing capability under cap_add: that lets root in the container change owners (CHOWN), switch users
            (SETUID, SETGID), open low ports (NET_BIND_SERVICE) or send raw packets (NET_RAW)
    - do: 'Recreate the container'
      operation: recreate
      check: '{logs}'
      expect: 'the service starts. Then remove the capabilities that it does not need, one at a time'
source: 'see the sources of its signatures and checks'
