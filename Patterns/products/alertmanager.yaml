product: alertmanager
images: [prom/alertmanager, quay.io/prometheus/alertmanager]
repository: https://github.com/prometheus/alertmanager
data:
  - {path: /alertmanager, uid: 65534}
rules:
  - match: 'Completed loading of configuration file'
    role: ready
  - match: 'Loading configuration file failed{cause}'
    class: setting-invalid
    meaning: The YAML or one of its receivers is invalid; the err field gives the reason.
    fix: Correct it; amtool check-config tests it.
    source: prometheus/alertmanager config/coordinator.go @68fb2d57
  - match: 'unable to create data directory: {cause}'
    class: path-not-permitted
    object: /alertmanager
    meaning: The data folder cannot be written.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 65534:65534 /alertmanager`'
    source: prometheus/alertmanager app/app.go @68fb2d57
  - match: 'unable to initialize gossip mesh'
    class: cluster-membership
    object: '--cluster.advertise-address'
    meaning: No private IP address was found to advertise to other cluster members.
    fix: Set --cluster.listen-address= (empty) for a single instance, or set --cluster.advertise-address.
    source: prometheus/alertmanager app/app.go @68fb2d57
    examples:
      match:
        - |
          alertmanager-1  | level=error msg="unable to initialize gossip mesh" err="create memberlist: Failed to get final advertise address: Failed to parse advertise address"
          alertmanager-1 exited with code 1
  - match: 'no global SMTP smarthost set'
    class: setting-invalid
    object: global.smtp_smarthost
    meaning: An e-mail receiver has no server.
    fix: Set smtp_smarthost.
    source: prometheus/alertmanager config/config.go @68fb2d57
  - match: 'undefined receiver'
    class: setting-invalid
    meaning: A route names a receiver that is not there.
    fix: Make the names the same.
    source: prometheus/alertmanager config/config.go @68fb2d57
  - match: 'Notify for alerts failed{cause}'
    class: peer-unreachable
    meaning: A notification could not be sent; the err field gives the reason.
    fix: Check address, login and outbound connectivity.
    source: prometheus/alertmanager dispatch/dispatch.go @68fb2d57
  - match: 'msg="Listen error"'
    class: port-taken
    object: '9093'
    meaning: Port 9093 is already in use.
    fix: 'Remove network_mode: host, or change --web.listen-address.'
    source: prometheus/alertmanager app/lifecycle.go @68fb2d57
