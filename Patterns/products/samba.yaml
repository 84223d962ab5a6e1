product: samba
images: [dperson/samba, crazymax/samba, ghcr.io/crazy-max/samba, servercontainers/samba, ghcr.io/servercontainers/samba]
rules:
  - match: 'finished starting up and ready to serve connections'
    role: ready
  - class: setting-invalid
    match:
      - 'Unknown option: -{option}'
      - 'No argument value for option: -{option}'
    object: command
    meaning: The command has an option that the image does not know or that lacks its value.
    fix: 'Write each option with its value in quotes, as in -s "data;/share".'
    source: dperson/samba samba.sh @d407fa1b
