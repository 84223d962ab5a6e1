product: overseerr
images: [sctx/overseerr, fallenbagel/jellyseerr, ghcr.io/fallenbagel/jellyseerr, lscr.io/linuxserver/overseerr, linuxserver/overseerr, ghcr.io/seerr-team/seerr]
ready:
  - 'Server ready on port'
  - 'Server ready on {} port'
refuses:
  - says: "EACCES: permission denied, {} '/app/config/{path}'"
    class: path-not-permitted
    object: /app/config/{path}
    means: The folder of the settings belongs to another user.
    fix: 'Give it to uid 1000: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:1000 /app/config`'
    source: nodejs/node
data:
  - {path: /app/config, uid: 1000}
