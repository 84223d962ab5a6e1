product: code-server
images: [codercom/code-server, lscr.io/linuxserver/code-server, linuxserver/code-server]
ready:
  - 'HTTP server listening on'
  - 'HTTPS server listening on'
refuses:
  - says: "EACCES: permission denied, {} '/home/coder/{path}'"
    class: path-not-permitted
    object: /home/coder/{path}
    means: The home folder belongs to another user.
    fix: 'Check that the user of the container may write /home/coder/{path}; for a folder of the host, set user: to its owner.'
    source: nodejs/node
data:
  - {path: /home/coder}
  - {path: /config, note: 'linuxserver, PUID'}
