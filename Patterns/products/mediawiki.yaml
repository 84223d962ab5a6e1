product: mediawiki
images: [mediawiki]
ready:
  - 'resuming normal operations'
  - 'ready to handle connections'
harmless:
  - says: "Could not reliably determine the server's fully qualified domain name"
    why: Printed by every Apache without a ServerName.
data:
  - {path: /var/www/html/images}
