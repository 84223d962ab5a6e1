product: rustdesk-server
images: [rustdesk/rustdesk-server, rustdesk/rustdesk-server-s6, ghcr.io/rustdesk/rustdesk-server, ghcr.io/rustdesk/rustdesk-server-s6]
repository: https://github.com/rustdesk/rustdesk-server
data:
  - {path: /root, note: 'in the classic image'}
  - {path: /data, note: 'in the s6 image'}
rules:
  - match: 'You must provide BOTH the private and the public key.'
    class: file-missing
    object: '/data/id_ed25519'
    meaning: Only one half of the key pair was given, so it stops.
    fix: Set KEY_PRIV and KEY_PUB, or put both key files in /data.
    source: rustdesk/rustdesk-server docker/rootfs @538aef71
    examples:
      match:
        - |
          rustdesk-server-1  | You must provide BOTH the private and the public key.
          rustdesk-server-1 exited with code 1
  - match: 'Relay authentication failed from {address} - invalid key'
    class: wrong-credentials
    object: key
    meaning: A client or hbbs uses a different key from this relay.
    fix: Let hbbs and hbbr share the folder with id_ed25519, and copy its .pub text into the clients.
    source: rustdesk/rustdesk-server src/relay_server.rs @538aef71
