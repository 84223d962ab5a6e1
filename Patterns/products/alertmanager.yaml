product: alertmanager
images: [prom/alertmanager, quay.io/prometheus/alertmanager]
ready:
  - 'Completed loading of configuration file'
refuses:
  - says: 'Loading configuration file failed{cause}'
    class: setting-invalid
    means: The YAML or a receiver in it is refused; err has the reason.
    fix: Correct it; amtool check-config tests it.
    source: prometheus/alertmanager config/coordinator.go @68fb2d57
  - says: 'unable to create data directory: {cause}'
    class: path-not-permitted
    object: /alertmanager
    means: The data folder cannot be written.
    fix: 'Give the folder to its user: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 65534:65534 /alertmanager`'
    source: prometheus/alertmanager app/app.go @68fb2d57
  - says: 'unable to initialize gossip mesh'
    class: cluster-membership
    object: '--cluster.advertise-address'
    means: No private address was found to tell other members.
    fix: Set --cluster.listen-address= (empty) for a single one, or --cluster.advertise-address.
    source: prometheus/alertmanager app/app.go @68fb2d57
  - says: 'no global SMTP smarthost set'
    class: setting-invalid
    object: global.smtp_smarthost
    means: An e-mail receiver has no server.
    fix: Set smtp_smarthost.
    source: prometheus/alertmanager config/config.go @68fb2d57
  - says: 'undefined receiver'
    class: setting-invalid
    means: A route names a receiver that is not there.
    fix: Make the names the same.
    source: prometheus/alertmanager config/config.go @68fb2d57
  - says: 'Notify for alerts failed{cause}'
    class: peer-unreachable
    means: A message could not be sent; err tells why.
    fix: Check address, login and the way out.
    source: prometheus/alertmanager dispatch/dispatch.go @68fb2d57
  - says: 'msg="Listen error"'
    class: port-taken
    object: '9093'
    means: Port 9093 is already in use.
    fix: 'Remove network_mode: host, or change --web.listen-address.'
    source: prometheus/alertmanager app/lifecycle.go @68fb2d57
data:
  - {path: /alertmanager, uid: 65534}
