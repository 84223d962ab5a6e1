# Certificate authorities that speak ACME, such as Let's Encrypt, as their clients quote them.
rules:
  - match: 'acme:error:rateLimited'
    class: limit-reached
    title: The certificate authority limits further requests
    fix: >-
      Wait until the time that the line names, keep the stored certificates in a volume, and test with the staging
      server.
    examples:
      match:
        - 'Error: 429 :: urn:ietf:params:acme:error:rateLimited :: too many certificates already issued'

  - match: 'Timeout during connect (likely firewall problem)'
    class: peer-unreachable
    title: The certificate authority cannot reach this machine
    fix: Open ports 80 and 443 in the firewall and forward them in the router. The DNS name must point to this machine.
    examples:
      match:
        - 'Error: Fetching http://till.example/.well-known/acme-challenge/a: Timeout during connect (likely firewall problem)'

  - match: 'DNS problem: NXDOMAIN looking up'
    class: name-not-resolved
    title: The name for the certificate has no DNS record
    fix: Create the DNS record for that name, then try again.
    examples:
      match:
        - 'Error: DNS problem: NXDOMAIN looking up A for till.example - check that a DNS record exists for this domain'

  - match: 'Invalid response from http{}/.well-known/acme-challenge/'
    class: refused-by-policy
    title: Another server answers the certificate challenge
    fix: >-
      Check that the DNS name points to this machine, and that port 80 arrives at the container that requests the
      certificate.
    examples:
      match:
        - 'Error: Invalid response from http://till.example/.well-known/acme-challenge/a: 404'
