product: coredns
images: [coredns/coredns]
ready:
  - 'CoreDNS-1.'
refuses:
  - says: 'plugin/loop: Loop ({from}) detected for zone'
    class: setting-invalid
    object: forward
    means: 'Questions come back to this server: it asks itself.'
    fix: Write a real server in the line forward, for instance forward . 1.1.1.1, not /etc/resolv.conf.
    source: coredns/coredns plugin/loop @4b26cced
