product: unbound
images: [mvance/unbound, klutchell/unbound, alpinelinux/unbound]
repository: https://github.com/NLnetLabs/unbound
data:
  - {path: /opt/unbound/etc/unbound, read: true, note: path of mvance; others differ}
rules:
  - match: 'start of service'
    role: ready
  - match: "can't bind socket: Address already in use for {address} port {port}"
    class: port-taken
    object: '53'
    meaning: Port 53 is already in use.
    fix: Free the port, or use a different one inside the container; pihole and unbound need different ports when they run together.
    source: NLnetLabs/unbound services/listen_dnsport.c @7fb79b06
    examples:
      match:
        - |
          unbound-1  | can't bind socket: Address already in use for 0.0.0.0 port 53
          unbound-1 exited with code 1
  - match: "can't bind socket: Permission denied for {address} port {port}"
    class: path-not-permitted
    object: '53'
    meaning: The user has no permission to bind port 53.
    fix: Listen on a port above 1023, such as 5335. If the container starts as root with cap_drop, add NET_BIND_SERVICE to cap_add.
    source: NLnetLabs/unbound services/listen_dnsport.c @7fb79b06
  - match: 'error: syntax error'
    class: setting-invalid
    meaning: The configuration has an error at that line.
    fix: Correct the configuration, and check it with unbound-checkconf.
    source: NLnetLabs/unbound util/config_file.c @7fb79b06
    examples:
      match:
        - |
          unbound-1  | /etc/unbound/unbound.conf:12: error: syntax error
          unbound-1 exited with code 1
  - match: 'Could not read config file: {file}. Maybe try unbound -dd, it stays on the commandline to see more errors, or unbound-checkconf'
    class: setting-invalid
    object: '{file}'
    meaning: The file is missing, a folder, or has errors.
    fix: Mount the file at the path that the image expects.
    source: NLnetLabs/unbound daemon/unbound.c @7fb79b06
    examples:
      match:
        - |
          unbound-1  | Could not read config file: /etc/unbound/unbound.conf. Maybe try unbound -dd, it stays on the commandline to see more errors, or unbound-checkconf
          unbound-1 exited with code 1
  - match: 'could not open autotrust file for writing, {file}:'
    class: file-missing
    object: '{file}'
    meaning: The root key file cannot be updated.
    fix: Make the unbound user the owner of the folder; otherwise Unbound will eventually be unable to validate signatures.
    source: NLnetLabs/unbound validator/autotrust.c @7fb79b06
    examples:
      match:
        - |
          unbound-1  | could not open autotrust file for writing, /var/lib/unbound/root.key.1-0: Permission denied
          unbound-1 exited with code 1
  - match: 'so-rcvbuf {} was not granted. Got {}. To fix: start with root permissions(linux) or sysctl bigger net.core.rmem_max(linux) or kern.ipc.maxsockbuf(bsd) values.'
    class: kernel-setting
    object: so-rcvbuf
    meaning: 'A warning: the requested buffer is larger than allowed.'
    fix: Lower so-rcvbuf, or raise net.core.rmem_max on the host.
    source: NLnetLabs/unbound services/listen_dnsport.c @7fb79b06
