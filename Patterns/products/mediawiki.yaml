product: mediawiki
images: [mediawiki]
data:
  - {path: /var/www/html/images}
rules:
  - role: ready
    match:
      - 'resuming normal operations'
      - 'ready to handle connections'
  - match: "Could not reliably determine the server's fully qualified domain name"
    role: noise
    meaning: Printed by every Apache without a ServerName.
