product: zulip
images: [ghcr.io/zulip/zulip-server, zulip/docker-zulip]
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
    meaning: 'This image no longer takes the name {old}.'
    fix: 'Rename {old} to {new} in the compose file.'
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - match: "'{old}' was removed in 12.x and has no replacement."
    class: setting-invalid
    object: '{old}'
    meaning: 'This image no longer takes the name {old}.'
    fix: 'Remove {old} from the compose file.'
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - match: 'Zulip migration failed with exit code {code}. Exiting.'
    class: data-version
    meaning: The database could not be migrated to this version; the reason is logged above.
    fix: Restore the backup with the earlier image, or fix what the traceback names.
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - match: 'Unknown value for CERTIFICATES: {value}'
    class: setting-invalid
    object: CERTIFICATES
    meaning: The value is none of the four that it knows.
    fix: Set CERTIFICATES to manual, letsencrypt, self-signed, or leave it empty for http.
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - class: file-missing
    match:
      - 'SSL private key zulip.key is not present in {path}'
      - 'SSL public key zulip.combined-chain.crt is not present in {path}'
    object: '/data/certs'
    meaning: Certificates of your own are chosen, but not there.
    fix: 'Put zulip.key and zulip.combined-chain.crt into {path}.'
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - match: 'SETTING_EXTERNAL_HOST and SETTING_ZULIP_ADMINISTRATOR'
    class: setting-invalid
    object: SETTING_EXTERNAL_HOST
    meaning: One of the two has quotes, a comma or a backslash in it.
    fix: Write them plainly, in compose files without quotes inside the value.
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - match: 'Error in the Zulip configuration. Exiting.'
    class: setting-invalid
    object: '/etc/zulip/settings.py'
    meaning: The check of the settings failed; the reason is logged above.
    fix: Correct the setting that it names.
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - match: 'Empty value for config'
    role: noise
    meaning: An empty setting is left out.
  - match: 'Empty var for key'
    role: noise
    meaning: An empty setting is left out.
