product: mailcow
images: [mailcow/, ghcr.io/mailcow/]
repository: https://github.com/mailcow/mailcow-dockerized
rules:
  - match: 'Cannot match your IP {ip} against hostname {host} (DNS returned {other})'
    class: name-not-resolved
    object: '{host}'
    meaning: 'The name {host} does not resolve to this server, so there is no certificate for it.'
    fix: >-
      Point the A and AAAA records of {host} to this server's public address, and remove records for addresses that it
      does not have.
    source: mailcow/mailcow-dockerized data/Dockerfiles/acme/functions.sh @06424670
    examples:
      match:
        - |
          mailcow-1  | Cannot match your IP 192.0.2.7 against hostname mail.example.org (DNS returned 192.0.2.9)
          mailcow-1 exited with code 1
  - match: 'record with IP {ip}, but HTTP validation failed'
    class: peer-unreachable
    object: '{ip}'
    meaning: This server is not reachable from outside on port 80, so there is no certificate.
    fix: >-
      Forward port 80 to nginx-mailcow. Behind a router, enable NAT reflection so that the server can reach its own
      public address.
    source: mailcow/mailcow-dockerized data/Dockerfiles/acme/functions.sh @06424670
    examples:
      match:
        - |
          mailcow-1  | Confirmed A record with IP 192.0.2.7, but HTTP validation failed
          mailcow-1 exited with code 1
  - match: "Failed to obtain certificate {name} for domains '{domains}'"
    class: tls
    object: '{domains}'
    meaning: Let's Encrypt did not issue a certificate; the preceding lines say why.
    fix: Correct what those lines report; after five failures in an hour, you are rate-limited and must wait.
    source: mailcow/mailcow-dockerized data/Dockerfiles/acme/obtain-certificate.sh @06424670
    examples:
      match:
        - |
          mailcow-1  | Failed to obtain certificate /var/lib/acme/mail.example.com/cert.pem for domains 'mail.example.com'
  - match: 'Certificate and key hashes do not match!'
    class: tls
    object: key.pem
    meaning: The certificate and key do not match.
    fix: Restore the matching certificate and key in data/assets/ssl.
    source: mailcow/mailcow-dockerized data/Dockerfiles/acme/functions.sh @06424670
    examples:
      match:
        - |
          mailcow-1  | Certificate and key hashes do not match!
  - match: 'Tried to upgrade MySQL and failed, giving up'
    class: data-version
    object: mysql-mailcow
    meaning: The system tables of the database could not be upgraded.
    fix: Back up first, then look at the log of mysql-mailcow.
    source: mailcow/mailcow-dockerized data/Dockerfiles/phpfpm/docker-entrypoint.sh @06424670
  - match: 'MAILCOW target not found, restarting container'
    class: kernel-setting
    object: netfilter-mailcow
    meaning: Another program removed the rules of the firewall.
    fix: Restart netfilter-mailcow after each reload of the host's firewall, or keep that firewall from deleting other programs' chains.
    source: mailcow/mailcow-dockerized data/Dockerfiles/netfilter/modules/IPTables.py @06424670
    examples:
      match:
        - |
          mailcow-1  | MAILCOW target not found, restarting container
          mailcow-1 exited with code 1
  - match: 'Could not get mysql-mailcow container id... trying again'
    role: noise
    meaning: Normal while the stack starts.
  - match: "Found certificate with issuer other than mailcow snake-oil CA and Let's Encrypt"
    role: noise
    meaning: A custom certificate is in use.
  - match: 'more attempts in the next {} seconds until'
    role: noise
    meaning: It is counting failed logins from unknown clients.
