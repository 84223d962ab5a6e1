product: overseerr
images: [sctx/overseerr, fallenbagel/jellyseerr, ghcr.io/fallenbagel/jellyseerr, lscr.io/linuxserver/overseerr, linuxserver/overseerr, ghcr.io/seerr-team/seerr]
repository: https://github.com/sct/overseerr
data:
  - {path: /app/config}
rules:
  - role: ready
    match:
      - 'Server ready on port'
      - 'Server ready on {} port'
  - match: "EACCES: permission denied, {} '/app/config/{path}'"
    class: path-not-permitted
    object: /app/config/{path}
    meaning: The folder of the settings belongs to another user.
    fix: 'Change the owner of /app/config to the user set in user: or PUID.'
    source: nodejs/node; sct/overseerr Dockerfile and docs/getting-started/installation.md @46a9b244
    examples:
      match:
        - |
          overseerr-1  | Error: EACCES: permission denied, open '/app/config/settings.json'
          overseerr-1 exited with code 1
