product: coredns
images: [coredns/coredns]
repository: https://github.com/coredns/coredns
rules:
  - match: 'CoreDNS-1.'
    role: ready
  - match: 'plugin/loop: Loop ({from}) detected for zone'
    class: setting-invalid
    object: forward
    meaning: 'Queries loop back to this server: it forwards to itself.'
    fix: >-
      Write the address of a real server in the line forward, such as your router or a public resolver, not
      /etc/resolv.conf.
    source: coredns/coredns plugin/loop @4b26cced
    examples:
      match:
        - |
          coredns-1  | [FATAL] plugin/loop: Loop (127.0.0.1:55953 -> :53) detected for zone ".", see https://coredns.io/plugins/loop#troubleshooting
          coredns-1 exited with code 1
