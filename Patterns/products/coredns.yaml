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
    fix: Write a real server in the line forward, for instance forward . 1.1.1.1, not /etc/resolv.conf.
    source: coredns/coredns plugin/loop @4b26cced
