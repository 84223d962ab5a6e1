product: netdata
images: [netdata/netdata, ghcr.io/netdata/netdata]
repository: https://github.com/netdata/netdata
data:
  - {path: /var/lib/netdata}
  - {path: /var/cache/netdata}
  - {path: /etc/netdata}
rules:
  - role: ready
    match:
      - 'LISTENER: Listening on'
      - 'NETDATA STARTUP: version {} completed in'
  - match: "Required directory: '{path}' ({}) - Insufficient permissions"
    class: path-not-permitted
    object: '{path}'
    meaning: A folder cannot be read or written by the user netdata.
    fix: >-
      Make uid 201 the owner of the mounted folder, or use a named volume. A new volume starts empty, so stop the
      container and copy any existing files into it.
    source: netdata/netdata src/daemon/environment.c @04b1cf54
    examples:
      match:
        - |
          netdata-1  | Required directory: '/var/lib/netdata' (lib) - Insufficient permissions
          netdata-1 exited with code 1
  - match: "Required directory: '{path}' ({}) - Missing or inaccessible"
    class: file-missing
    object: '{path}'
    meaning: A required folder is missing.
    fix: Mount it, or remove the mount that hides it.
    source: netdata/netdata src/daemon/environment.c @04b1cf54
  - match: 'Failed to initialize database at {file}, due to "{cause}"'
    class: path-not-permitted
    object: '{file}'
    meaning: The metadata database cannot be opened.
    fix: Check that its folder can be written and its disk has room.
    source: netdata/netdata src/database/sqlite/sqlite_metadata.c @04b1cf54
  - match: "LISTENER: IPv4 bind() on ip '{ip}' port {port}, socktype {} failed."
    class: port-taken
    object: '{port}'
    meaning: 'The port is in use, often because of network_mode: host.'
    fix: Free it, or set another with NETDATA_LISTENER_PORT.
    source: netdata/netdata src/libnetdata/socket/listen-sockets.c @04b1cf54
  - match: "ACLK: TLS certificate verification failed for host '{host}': {}"
    class: tls
    object: '{host}'
    meaning: The connection to Netdata Cloud gets an untrusted certificate, usually of a company's proxy.
    fix: Add that proxy's CA certificate to the container; the local dashboard works without it.
    source: netdata/netdata src/aclk/https_client.c @04b1cf54
    examples:
      match:
        - |
          netdata-1  | ACLK: TLS certificate verification failed for host 'netdata.example.com': unable to get local issuer certificate
  - match: 'Entrypoint started as non-root user.'
    role: noise
    meaning: It runs with fewer data sources.
  - match: 'WARNING: This Docker host appears to not properly support newer stat system calls.'
    role: noise
    meaning: Only claiming to Netdata Cloud can fail; update Docker for that.
  - match: 'ACLK: failed to get ACLK environment'
    role: noise
    meaning: It cannot reach Netdata Cloud; the local dashboard works.
  - match: 'Unable to change permissions without errors.'
    role: noise
    meaning: Normal in a container without that privilege.
