product: collabora
images: [collabora/code]
ready:
  - 'Ready to accept connections on port'
refuses:
  - says: 'No acceptable WOPI hosts found'
    class: refused-by-policy
    object: aliasgroup1
    means: The server that asks is not allowed to.
    fix: Set aliasgroup1=https://cloud.example.com:443 to the address of that server.
    source: seen in public reports
