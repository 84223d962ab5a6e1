product: openvpn
images: [kylemanna/openvpn, openvpn/openvpn-as, dockovpn/dockovpn, lscr.io/linuxserver/openvpn-as]
ready:
  - 'Initialization Sequence Completed'
refuses:
  - says: 'Cannot open TUN/TAP dev {device}'
    class: device-missing
    object: '/dev/net/tun'
    means: The container has no tunnel device, or may not use it.
    fix: 'Add devices: /dev/net/tun and cap_add: NET_ADMIN to the service.'
    source: OpenVPN/openvpn src/openvpn/tun.c @release
  - says: '/etc/openvpn/ovpn_env.sh: No such file or directory'
    class: file-missing
    object: '/etc/openvpn/ovpn_env.sh'
    means: The server was not set up yet.
    fix: Mount the volume with the existing configuration at /etc/openvpn. Only for a new server, run ovpn_genconfig and ovpn_initpki; the latter erases existing keys.
    source: kylemanna/docker-openvpn bin/ovpn_run @1228577d
  - says: 'Cannot pre-load keyfile ({file})'
    class: file-missing
    object: '{file}'
    means: A key named in the configuration is not there.
    fix: 'Mount the volume that has the keys. Run ovpn_initpki only for a new server: it erases the CA and all client keys.'
    source: OpenVPN/openvpn src/openvpn/options.c @release
  - says: 'Socket bind failed on local address {address}'
    class: port-taken
    object: '1194'
    means: The port is in use in this network namespace.
    fix: Use another port.
    source: OpenVPN/openvpn src/openvpn/socket.c @release
harmless:
  - says: '{}.{}.{}.{}:{} TLS Error: TLS key negotiation failed to occur within'
    why: A server logs this with the address of one client or scanner. Without an address it comes from a client whose tunnel is down.
  - says: 'TLS Error: cannot locate HMAC in incoming packet from'
    why: A scanner, or one client without the key.
  - says: 'Sysctl error for disable_ipv6, please run docker with'
    why: IPv4 works.
  - says: 'Sysctl error for default forwarding, please run docker with'
    why: IPv4 works.
  - says: 'Sysctl error for all forwarding, please run docker with'
    why: IPv4 works.
data:
  - {path: /etc/openvpn, note: 'keys and configuration'}
