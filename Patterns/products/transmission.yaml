product: transmission
images: [lscr.io/linuxserver/transmission, linuxserver/transmission, haugene/transmission-openvpn]
repository: https://github.com/transmission/transmission
data:
  - {path: /config, note: 'uid: PUID'}
  - {path: /downloads, note: 'uid: PUID'}
rules:
  - role: ready
    match:
      - 'Serving RPC and Web requests on'
      - "Listening for RPC and Web requests on '{}'"
  - match: 'Rejected request from {host} (IP not whitelisted)'
    class: refused-by-policy
    object: '{host}'
    meaning: The address is not on the list of allowed clients.
    fix: If {host} is a client of yours, add its address to WHITELIST or rpc-whitelist.
    source: transmission/transmission libtransmission/rpc-server.cc @85fc9d915
  - match: 'Rejected request from {host} (Host not whitelisted)'
    class: refused-by-policy
    object: '{host}'
    meaning: The host name that was used is not allowed.
    fix: If it is a name of your server, add it to HOST_WHITELIST; or connect by IP address.
    source: transmission/transmission libtransmission/rpc-server.cc @85fc9d915
    examples:
      match:
        - |
          transmission-1  | Rejected request from downloads.example.com (Host not whitelisted)
  - match: 'Rejected request from {host} (failed authentication)'
    class: wrong-credentials
    object: '{host}'
    meaning: The client's user name or password is wrong.
    fix: Set the same USER and PASS in the client.
    source: transmission/transmission libtransmission/rpc-server.cc @85fc9d915
  - match: 'Rejected request from {host} (brute force protection active)'
    class: refused-by-policy
    object: '{host}'
    meaning: There were too many failed logins.
    fix: Correct the client's password and restart the container.
    source: transmission/transmission libtransmission/rpc-server.cc @85fc9d915
  - match: "Couldn't bind port {port} on {address}: {cause} ({}) -- Is another copy of Transmission already running?"
    class: port-taken
    object: '{port}'
    meaning: The peer port is in use.
    fix: Use another peer port or stop the other client.
    source: transmission/transmission libtransmission/net.cc @85fc9d915
  - match: "Couldn't claim '{path}'. If another Transmission session is using it, the two will"
    class: data-locked
    object: '{path}'
    meaning: Another Transmission has locked the same config folder.
    fix: Let only one container use the folder.
    source: transmission/transmission daemon/daemon.cc @85fc9d915
  - match: "Couldn't save '{path}': {cause} ("
    class: path-not-permitted
    object: '{path}'
    meaning: A file of the config or download folder cannot be written (permissions or full disk).
    fix: Change the owner of the folder to PUID:PGID, and check the free space.
    source: transmission/transmission libtransmission/torrent.cc @85fc9d915
    examples:
      match:
        - |
          transmission-1  | Couldn't save '/config/settings.json': Permission denied (13)
  - match: "Couldn't read '{path}': {cause} ("
    class: path-not-permitted
    object: '{path}'
    meaning: A file or watch folder cannot be read.
    fix: Mount the folder and change its owner to PUID:PGID.
    source: transmission/transmission daemon/daemon.cc @85fc9d915
    examples:
      match:
        - |
          transmission-1  | Couldn't read '/config/settings.json': Permission denied (13)
  - match: 'Whitelist enabled'
    role: noise
    meaning: This only reports how the web interface is protected.
  - match: 'Password required'
    role: noise
    meaning: This only reports how the web interface is protected.
