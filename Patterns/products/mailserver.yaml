product: mailserver
images: [mailserver/docker-mailserver, ghcr.io/docker-mailserver/docker-mailserver]
ready:
  - '{} is up and running'
refuses:
  - says: 'Setting hostname/domainname is required'
    class: setting-missing
    object: hostname
    means: The container has no full host name.
    fix: 'Set hostname: mail.example.com for the service.'
    source: docker-mailserver/docker-mailserver target/scripts @c9b015dd
  - says: 'because no accounts were provided - Dovecot could not be started'
    class: database-not-prepared
    object: setup email add
    means: There is no mail account yet; it stops after two minutes.
    fix: 'Add one: `docker compose -f {compose-file} exec {service} setup email add NAME@example.com`'
    source: docker-mailserver/docker-mailserver target/scripts @c9b015dd
  - says: 'Missing expected file(s): {file}'
    class: file-missing
    object: '{file}'
    means: A file of the certificate is not there.
    fix: Mount the certificate as SSL_TYPE says, and check that links in it lead to files that are mounted too.
    source: docker-mailserver/docker-mailserver target/scripts @c9b015dd
  - says: 'Environment Variable: {variable} is not set!'
    class: setting-missing
    object: '{variable}'
    means: A setting is missing.
    fix: Set {variable} in mailserver.env.
    source: docker-mailserver/docker-mailserver target/scripts @c9b015dd
  - says: 'appears to be misconfigured, please verify.'
    class: setting-invalid
    object: mailserver.env
    means: A setting or file is wrong; the line begins with its name.
    fix: Correct what the line names in mailserver.env.
    source: docker-mailserver/docker-mailserver target/scripts @c9b015dd
data:
  - {path: /var/mail}
  - {path: /var/mail-state}
  - {path: /tmp/docker-mailserver}
