product: zulip
images: [ghcr.io/zulip/zulip-server, zulip/docker-zulip]
repository: https://github.com/zulip/docker-zulip
data:
  - {path: /data}
rules:
  - match: 'Could not connect to database server. Exiting.'
    class: connection-refused
    object: SETTING_REMOTE_POSTGRES_HOST
    meaning: The database did not answer for a minute.
    fix: Check that the database service runs and has the name in SETTING_REMOTE_POSTGRES_HOST.
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - match: "'{old}' was replaced by '{new}' in 12.x."
    class: setting-invalid
    object: '{new}'
    meaning: 'This image no longer accepts the setting {old}.'
    fix: 'Rename {old} to {new} in the compose file.'
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - match: "'{old}' was removed in 12.x and has no replacement."
    class: setting-invalid
    object: '{old}'
    meaning: 'This image no longer accepts the setting {old}.'
    fix: 'Remove {old} from the compose file.'
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - match: 'Zulip migration failed with exit code {code}. Exiting.'
    class: data-version
    meaning: The database could not be migrated to this version; the reason is logged above.
    fix: >-
      Back up the current database first. Then fix the error in the traceback. Only if the migration still fails,
      restore the pre-upgrade backup with the earlier image; changes since the backup are lost.
    replaces-data: true
    source: zulip/docker-zulip entrypoint.sh @3a592ade
    examples:
      match:
        - |
          zulip-1  | Zulip migration failed with exit code 1. Exiting.
          zulip-1 exited with code 1
      no-match:
        - 'Zulip migration failed with exit code 7. Exiting: Permission denied'
  - match: 'Unknown value for CERTIFICATES: {value}'
    class: setting-invalid
    object: CERTIFICATES
    meaning: The value is not one of the four supported values.
    fix: Set CERTIFICATES to manual, letsencrypt or self-signed.
    source: zulip/docker-zulip entrypoint.sh @3a592ade
    examples:
      match:
        - |
          zulip-1  | Unknown value for CERTIFICATES: letsencrypt
          zulip-1 exited with code 1
  - class: file-missing
    match:
      - 'SSL private key zulip.key is not present in {path}'
      - 'SSL public key zulip.combined-chain.crt is not present in {path}'
    object: '/data/certs'
    meaning: Zulip is configured to use your own certificates, but they are missing.
    fix: 'Put zulip.key and zulip.combined-chain.crt into {path}.'
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - match: 'SETTING_EXTERNAL_HOST and SETTING_ZULIP_ADMINISTRATOR'
    class: setting-invalid
    object: SETTING_EXTERNAL_HOST
    meaning: One of the two settings contains quotes, a comma or a backslash.
    fix: Write both values without these characters. In compose files, do not put quotes inside the value.
    source: zulip/docker-zulip entrypoint.sh @3a592ade
    examples:
      match:
        - |
          zulip-1  | ERROR: SETTING_EXTERNAL_HOST and SETTING_ZULIP_ADMINISTRATOR must be set
          zulip-1 exited with code 1
  - match: 'Error in the Zulip configuration. Exiting.'
    class: setting-invalid
    object: '/etc/zulip/settings.py'
    meaning: The configuration check failed; the reason is logged above.
    fix: Correct the setting that it names.
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - match: 'Empty value for config'
    role: noise
    meaning: An empty setting is skipped.
  - match: 'Empty var for key'
    role: noise
    meaning: An empty setting is skipped.
