product: mediawiki
images: [mediawiki]
repository: https://github.com/wikimedia/mediawiki-docker
data:
  - {path: /var/www/html/images, written: true}
rules:
  - match: "Could not reliably determine the server's fully qualified domain name"
    role: noise
    meaning: Printed by every Apache without a ServerName.
