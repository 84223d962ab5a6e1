product: freeradius
images: [freeradius/freeradius-server]
repository: https://github.com/FreeRADIUS/freeradius-server
data:
  - {path: /etc/raddb, read: true, note: /etc/freeradius in the Debian image}
rules:
  - match: 'Ready to process requests'
    role: ready
  - match: 'Ignoring request to {listener} from unknown client {address} port {}'
    class: refused-by-policy
    object: '{address}'
    meaning: The device that sent the request is not in the list of clients.
    fix: If {address} is your own device, add it with its secret to clients.conf.
    source: FreeRADIUS/freeradius-server src/main/listen.c @v3.2.x
  - match: '(Shared secret is incorrect.)'
    class: wrong-credentials
    object: clients.conf
    meaning: The device and the server have different secrets.
    fix: Write the same secret on the device and in clients.conf.
    source: FreeRADIUS/freeradius-server src/lib/radius.c @v3.2.x
  - match: 'is globally writable.{}Refusing to start due to insecure configuration'
    class: path-not-permitted
    object: /etc/raddb
    meaning: The configuration is world-writable, which FreeRADIUS does not accept.
    fix: 'Remove write permission for others on the host: `chmod -R o-w` on the mounted folder.'
    source: FreeRADIUS/freeradius-server src/main/conffile.c @v3.2.x
  - match: 'Failed binding to {listener}: {cause}'
    class: port-taken
    object: '{listener}'
    meaning: The port cannot be opened.
    fix: Free ports 1812 and 1813, or run only one server in this network namespace.
    source: FreeRADIUS/freeradius-server src/main/listen.c @v3.2.x
