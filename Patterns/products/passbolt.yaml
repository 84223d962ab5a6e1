product: passbolt
images: [passbolt/passbolt]
repository: https://github.com/passbolt/passbolt_api
data:
  - {path: /etc/passbolt/gpg, note: 'the key of the server, back it up'}
  - {path: /etc/passbolt/jwt}
rules:
  - match: 'timeout occurred after waiting {seconds} seconds for {address}'
    class: peer-unreachable
    object: DATASOURCES_DEFAULT_HOST
    meaning: The database did not answer in time.
    fix: Set DATASOURCES_DEFAULT_HOST to the service name of the database, and look at its own log.
    source: passbolt/passbolt_docker scripts/wait-for.sh @7c9e247f
  - match: 'Both {variable} and {file} are set (but are exclusive)'
    class: setting-invalid
    object: '{variable}'
    meaning: A value is given twice, directly and as a file.
    fix: Keep one of the two.
    source: passbolt/passbolt_docker scripts @7c9e247f
  - match: 'The key {fingerprint} was not found in the keyring'
    class: wrong-credentials
    object: PASSBOLT_GPG_SERVER_KEY_FINGERPRINT
    meaning: The key of the server was lost or changed.
    fix: Mount the volumes of /etc/passbolt/gpg and /etc/passbolt/jwt again; restore the key from a backup.
    source: passbolt/passbolt_api src/Utility/OpenPGP @e3aa15fe
  - match: 'Passbolt commands cannot be executed as root.'
    class: setting-invalid
    object: docker exec
    meaning: A command was run as root.
    fix: 'Use su -s /bin/bash -c "..." www-data inside the container.'
    source: passbolt/passbolt_api src/Command/PassboltCommand.php @e3aa15fe
  - match: 'APP_FULL_BASE_URL is not set.'
    role: noise
    meaning: Set it; links in mails need it.
  - match: 'An attempt to adjust the JWT keypair permission failed.'
    role: noise
    meaning: Harmless if you supply your own keys and they are readable.
  - match: 'is deprecated, point your docker volume to'
    role: noise
    meaning: The old path still works.
