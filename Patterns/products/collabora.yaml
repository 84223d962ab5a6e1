product: collabora
images: [collabora/code]
repository: https://github.com/CollaboraOnline/online
rules:
  - match: 'Ready to accept connections on port'
    role: ready
  - match: 'No acceptable WOPI hosts found'
    class: refused-by-policy
    object: aliasgroup1
    meaning: Collabora does not allow the file server that sends the request.
    fix: If the host in the line is your own file server, set aliasgroup1 to its address, such as https://cloud.example.com:443.
    source: seen in public reports
