product: zulip
images: [ghcr.io/zulip/zulip-server, zulip/docker-zulip]
refuses:
  - says: 'Could not connect to database server. Exiting.'
    class: connection-refused
    object: SETTING_REMOTE_POSTGRES_HOST
    means: The database did not answer for a minute.
    fix: Check that the database service runs and has the name in SETTING_REMOTE_POSTGRES_HOST.
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - says: "'{old}' was replaced by '{new}' in 12.x."
    class: setting-invalid
    object: '{new}'
    means: 'This image no longer takes the name {old}.'
    fix: 'Rename {old} to {new} in the compose file.'
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - says: "'{old}' was removed in 12.x and has no replacement."
    class: setting-invalid
    object: '{old}'
    means: 'This image no longer takes the name {old}.'
    fix: 'Remove {old} from the compose file.'
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - says: 'Zulip migration failed with exit code {code}. Exiting.'
    class: data-version
    means: The database could not be brought to this version; the reason stands above.
    fix: Restore the backup with the earlier image, or mend what the traceback names.
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - says: 'Unknown value for CERTIFICATES: {value}'
    class: setting-invalid
    object: CERTIFICATES
    means: The value is none of the four that it knows.
    fix: Set CERTIFICATES to manual, letsencrypt, self-signed, or leave it empty for http.
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - says:
      - 'SSL private key zulip.key is not present in {path}'
      - 'SSL public key zulip.combined-chain.crt is not present in {path}'
    class: file-missing
    object: '/data/certs'
    means: Certificates of your own are chosen, but not there.
    fix: 'Put zulip.key and zulip.combined-chain.crt into {path}.'
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - says: 'SETTING_EXTERNAL_HOST and SETTING_ZULIP_ADMINISTRATOR'
    class: setting-invalid
    object: SETTING_EXTERNAL_HOST
    means: One of the two has quotes, a comma or a backslash in it.
    fix: Write them plainly, in compose files without quotes inside the value.
    source: zulip/docker-zulip entrypoint.sh @3a592ade
  - says: 'Error in the Zulip configuration. Exiting.'
    class: setting-invalid
    object: '/etc/zulip/settings.py'
    means: The check of the settings failed; the reason stands above.
    fix: Correct the setting that it names.
    source: zulip/docker-zulip entrypoint.sh @3a592ade
harmless:
  - says: 'Empty value for config'
    why: An empty setting is left out.
  - says: 'Empty var for key'
    why: An empty setting is left out.
data:
  - {path: /data}
