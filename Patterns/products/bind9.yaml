product: bind9
images: [internetsystemsconsortium/bind9, ubuntu/bind9]
data:
  - {path: /etc/bind, read: true}
  - {path: /var/cache/bind}
  - {path: /var/lib/bind}
rules:
  - match: 'all zones loaded'
    role: ready
  - match: 'loading configuration: permission denied'
    class: path-not-permitted
    meaning: The configuration may not be read by the user bind.
    fix: Let the user of the container read the mounted configuration; it may hold keys, so do not make it world-readable.
    source: isc-projects/bind9 bin/named/server.c @bf74540d
  - match: 'loading configuration: file not found'
    class: file-missing
    meaning: The configuration or a file that it includes is not in the container.
    fix: Mount the whole folder of the configuration; the line before it names the file.
    source: isc-projects/bind9 bin/named/server.c @bf74540d
  - match: 'loading configuration: failure'
    class: setting-invalid
    meaning: A line of the configuration is not accepted; it is named just above.
    fix: Correct the line whose number is logged above.
    source: isc-projects/bind9 bin/named/server.c @bf74540d
  - match: 'loading from master file {file} failed: {cause}'
    class: setting-invalid
    object: '{file}'
    meaning: A zone file cannot be loaded.
    fix: Correct the line that it names, with the full stop at the end of names; named-checkzone tests the file.
    source: isc-projects/bind9 lib/dns/zone.c @bf74540d
  - match: 'the working directory is not writable'
    class: path-not-permitted
    meaning: The folder set by the directory option is not writable.
    fix: Make the image's user the owner of the mounted folder.
    source: isc-projects/bind9 bin/named/server.c @bf74540d
    examples:
      match:
        - |
          bind9-1  | the working directory is not writable
          bind9-1 exited with code 1
  - match: 'not listening on any interfaces'
    class: setting-invalid
    object: listen-on
    meaning: No address matches the option listen-on, or port 53 is taken.
    fix: 'Limit allow-recursion to your own networks first, so that the server is not an open resolver. Then set listen-on { any; }; and free port 53 where network_mode is host.'
    source: isc-projects/bind9 lib/ns/interfacemgr.c @bf74540d
    examples:
      match:
        - |
          bind9-1  | not listening on any interfaces
  - match: "network unreachable resolving '{}': {}:{}#53"
    role: noise
    meaning: The network has no IPv6; the server asks over IPv4 instead.
