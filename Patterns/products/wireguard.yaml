product: wireguard
images: [lscr.io/linuxserver/wireguard, linuxserver/wireguard, ghcr.io/linuxserver/wireguard]
repository: https://github.com/linuxserver/docker-wireguard
data:
  - {path: /config, note: 'uid: PUID'}
rules:
  - match: '**** All tunnels are now active ****'
    role: ready
  - match: '**** The wireguard module is not active. If you believe that your kernel should have wireguard support already'
    class: device-missing
    object: wireguard kernel module
    meaning: The WireGuard kernel module is not loaded on the host.
    fix: >-
      Run `sudo modprobe wireguard` on the host, and add wireguard to /etc/modules so that it is loaded after a reboot.
    source: linuxserver/docker-wireguard root/etc/s6-overlay/s6-rc.d/init-wireguard-module/run @684a0dd1; linuxserver/docker-documentation docs/images/docker-wireguard.md @002af3ee
    examples:
      match:
        - |
          wireguard-1  | **** The wireguard module is not active. If you believe that your kernel should have wireguard support already, make sure that it is activated via modprobe! ****
          wireguard-1 exited with code 1
  - match: '**** Tunnel {file} failed, will stop all others! ****'
    class: setting-invalid
    object: '/config/wg_confs'
    meaning: This tunnel could not be brought up; the command that failed is logged above.
    fix: >-
      Correct {file}, and set the sysctl that the failing command asks for. A tunnel also needs a capability. Decide
      whether to add NET_ADMIN to cap_add: that lets the container reconfigure its network, which is the host's in host
      mode.
    source: linuxserver/docker-wireguard root/etc/s6-overlay/s6-rc.d/svc-wireguard/run @684a0dd1
    examples:
      match:
        - |
          wireguard-1  | **** Tunnel /config/wg0.conf failed, will stop all others! ****
          wireguard-1 exited with code 1
  - match: '**** No valid tunnel config found. Please create a valid config and restart the container ****'
    class: file-missing
    object: '/config/wg_confs'
    meaning: In client mode there is no usable file in wg_confs.
    fix: Put wg0.conf into /config/wg_confs, or set PEERS to run a server.
    source: linuxserver/docker-wireguard root/etc/s6-overlay/s6-rc.d/svc-wireguard/run @684a0dd1
  - match: "**** Found WG conf {file}, but it doesn't seem to be valid, skipping. ****"
    class: setting-invalid
    object: '{file}'
    meaning: The file does not contain a complete tunnel configuration.
    fix: 'Correct {file}.'
    source: linuxserver/docker-wireguard root/etc/s6-overlay/s6-rc.d/svc-wireguard/run @684a0dd1
  - class: kernel-setting
    match:
      - 'sysctl: setting key "net.ipv4.conf.all.src_valid_mark": Read-only file system'
      - "sysctl: error setting key 'net.ipv4.conf.all.src_valid_mark': Read-only file system"
    object: net.ipv4.conf.all.src_valid_mark
    meaning: wg-quick tries to set a sysctl that only Docker can set for the container.
    fix: 'Add sysctls: net.ipv4.conf.all.src_valid_mark=1 to the service.'
    source: linuxserver/docker-wireguard#206
  - match: 'resolvconf: command not found'
    class: module-missing
    object: resolvconf
    meaning: A DNS line in the tunnel configuration needs resolvconf, which is not available in the container.
    fix: 'Set dns: on the service to the tunnel''s DNS server first, or DNS queries may bypass the tunnel. Then remove the DNS = line from the [Interface] section.'
    source: cmulk/wireguard-docker#5
    examples:
      match:
        - |
          wireguard-1  | /usr/bin/wg-quick: line 32: resolvconf: command not found
  - match: 'contains non-alphanumeric characters and thus will be skipped.'
    role: noise
    meaning: Only this peer gets no configuration file; use only letters and digits in its name.
