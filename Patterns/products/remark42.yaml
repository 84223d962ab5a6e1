product: remark42
images: [umputun/remark42, ghcr.io/umputun/remark42]
repository: https://github.com/umputun/remark42
data:
  - {path: /srv/var}
rules:
  - role: ready
    match:
      - 'activate http rest server on'
      - 'activate https server in'
  - match: "/srv/var doesn't exist, which means that state of the application"
    class: file-missing
    object: '/srv/var'
    meaning: The folder for comments is not mounted, so Remark42 stops.
    fix: Mount a volume or folder at /srv/var.
    source: umputun/remark42 docker-init.sh @4793c1cd
  - class: setting-invalid
    match:
      - 'invalid remark42 url {url}'
      - "can't parse Remark42 URL"
    object: REMARK_URL
    meaning: 'The public address is missing or has no https:// in front.'
    fix: 'Set REMARK_URL=https://comments.example.com, without a slash at the end.'
    source: umputun/remark42 backend/app/cmd/server.go @4793c1cd
  - class: path-not-permitted
    match:
      - 'failed to create bolt store: {cause}'
      - 'failed to make data store engine: {cause}'
    object: '/srv/var'
    meaning: 'The database file cannot be opened: permissions, or another container has it open.'
    fix: 'Let only one container use the folder. If the reason is permission denied, make the container''s user its owner: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R app:app /srv/var`'
    source: umputun/remark42 backend/app/cmd/server.go @4793c1cd
    examples:
      match:
        - |
          remark42-1  | failed to create bolt store: open var/remark.db: permission denied
          remark42-1 exited with code 1
  - match: "the required flag `--secret' was not specified"
    class: setting-missing
    object: SECRET
    meaning: The secret key for login sessions is not set.
    fix: Set SECRET to a long random string and keep it.
    source: umputun/remark42 backend/vendor/github.com/jessevdk/go-flags/parser.go @4793c1cd
  - match: 'custom oauth provider configuration is incomplete, missing: {settings}'
    class: setting-missing
    object: AUTH_CUSTOM
    meaning: The custom login provider is only partly configured.
    fix: Add the settings that the line names, or set none of the provider's settings.
    source: umputun/remark42 backend/app/cmd/server.go @4793c1cd
    examples:
      match:
        - |
          remark42-1  | custom oauth provider configuration is incomplete, missing: AUTH_CUSTOM_CID
          remark42-1 exited with code 1
  - match: 'no auth providers defined'
    role: noise
    meaning: The server runs, but nobody can comment until a login method such as AUTH_ANON is set.
  - match: '--trusted-proxy not set: forwarding headers are trusted from any client'
    role: noise
    meaning: A security hint.
  - match: '/srv/var ownership change failed, if application will fail that might be the reason'
    role: noise
    meaning: This is harmless if the user can write to the folder.
