product: haproxy
images: [haproxy, haproxytech/haproxy-alpine, haproxytech/haproxy-ubuntu, tecnativa/docker-socket-proxy]
ready:
  - 'Loading success.'
  - 'New worker ({}) forked'
  - 'New worker #1 ({}) forked'
refuses:
  - says: 'Could not open configuration file {file} : No such file or directory'
    class: file-missing
    object: /usr/local/etc/haproxy/haproxy.cfg
    means: The image has no configuration of its own.
    fix: Mount yours at /usr/local/etc/haproxy/haproxy.cfg, or its folder.
    source: haproxy/haproxy src/cfgparse.c @50872daa
  - says: "parsing [{file}:{line}] : unknown keyword '{word}' in '{section}' section"
    class: setting-invalid
    means: A word is not known at that place or in that version.
    fix: Correct the line; haproxy -c -f tests a file.
    source: haproxy/haproxy src/acme.c @50872daa
  - says: "could not resolve address '{host}'"
    class: name-not-resolved
    object: '{host}'
    means: A server line names a host that is not there at the start.
    fix: Put both on one network; or add resolvers with 127.0.0.11 and init-addr libc,none so that it starts anyway.
    source: haproxy/haproxy src/server.c @50872daa
  - says: 'Missing LF on last line, file might have been truncated at position'
    class: setting-invalid
    means: The file does not end with a new line.
    fix: Add one.
    source: haproxy/haproxy src/cfgparse.c @50872daa
  - says: 'cannot bind socket (Address already in use) for [{address}]'
    class: port-taken
    object: '{address}'
    means: The port is in use in this network namespace.
    fix: Stop the other server or change bind.
    source: haproxy/haproxy src/sock_inet.c @50872daa
  - says: 'cannot bind socket (Permission denied) for [{address}]'
    class: path-not-permitted
    object: '{address}'
    means: From 2.4 on the image runs as the user haproxy, who may not open ports below 1024 on old engines.
    fix: 'Add sysctls: net.ipv4.ip_unprivileged_port_start=0, or listen on 8080.'
    source: haproxy/haproxy src/sock_inet.c @50872daa
  - says: "unable to load SSL certificate from file '{file}':"
    class: tls
    object: '{file}'
    means: The file lacks the certificate or the key, or cannot be read.
    fix: Put certificate, chain and key into one file for crt.
    source: haproxy/haproxy src/cfgparse-ssl.c @50872daa
  - says: 'Cannot raise FD limit to {}, limit is'
    class: kernel-setting
    object: ulimit-n
    means: The wished number of connections needs more files than the container may open.
    fix: 'Set ulimits: nofile or a lower maxconn.'
    source: haproxy/haproxy src/limits.c @50872daa
  - says: 'Server {backend}/{server} is DOWN, reason: Layer4 connection problem, info: "Connection refused"'
    class: connection-refused
    object: '{server}'
    means: The check finds nobody at that address; visitors see 503.
    fix: Look at that service, and use its inner port.
    source: haproxy/haproxy src/check.c @50872daa
  - says: "backend '{backend}' has no server available!"
    class: peer-unreachable
    object: '{backend}'
    means: All servers of a group are down.
    fix: Look at the log of the services behind it; when they got new addresses, add a resolvers section.
    source: haproxy/haproxy src/backend.c @50872daa
harmless:
  - says: "missing timeouts for {} '{}'."
    why: A warning on the configuration.
  - says: ": 'option httplog' not usable with"
    why: A warning; another log format is used.
data:
  - {path: /usr/local/etc/haproxy, note: 'uid 99 (haproxy), configuration only'}
