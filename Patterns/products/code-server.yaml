product: code-server
images: [codercom/code-server, lscr.io/linuxserver/code-server, linuxserver/code-server]
repository: https://github.com/coder/code-server
data:
  - {path: /home/coder}
  - {path: /config, of: linuxserver}
rules:
  - role: ready
    match:
      - 'HTTP server listening on'
      - 'HTTPS server listening on'
  - match: "EACCES: permission denied, {} '/home/coder/{path}'"
    class: path-not-permitted
    object: /home/coder/{path}
    meaning: The home folder belongs to another user.
    fix: 'Check that the user of the container may write /home/coder/{path}; for a folder of the host, set user: to its owner.'
    source: nodejs/node
