product: mailserver
images: [mailserver/docker-mailserver, ghcr.io/docker-mailserver/docker-mailserver]
repository: https://github.com/docker-mailserver/docker-mailserver
data:
  - {path: /var/mail}
  - {path: /var/mail-state}
  - {path: /tmp/docker-mailserver}
rules:
  - match: '{} is up and running'
    role: ready
  - match: 'Setting hostname/domainname is required'
    class: setting-missing
    object: hostname
    meaning: The container has no fully qualified host name.
    fix: 'Set hostname: mail.example.com for the service.'
    source: docker-mailserver/docker-mailserver target/scripts @c9b015dd
  - match: 'because no accounts were provided - Dovecot could not be started'
    class: database-not-prepared
    object: setup email add
    meaning: There is no mail account yet; it stops after two minutes.
    fix: 'Add one: `docker compose -f {compose-file} exec {service} setup email add NAME@example.com`'
    source: docker-mailserver/docker-mailserver target/scripts @c9b015dd
  - match: 'Missing expected file(s): {file}'
    class: file-missing
    object: '{file}'
    meaning: A certificate file is missing.
    fix: Mount the certificate as SSL_TYPE requires, and check that the targets of any symlinks are mounted too.
    source: docker-mailserver/docker-mailserver target/scripts @c9b015dd
    examples:
      match:
        - |
          mailserver-1  | Missing expected file(s): /tmp/ssl/cert.pem
          mailserver-1 exited with code 1
  - match: 'Environment Variable: {variable} is not set!'
    class: setting-missing
    object: '{variable}'
    meaning: A setting is missing.
    fix: Set {variable} in mailserver.env.
    source: docker-mailserver/docker-mailserver target/scripts @c9b015dd
  - match: 'appears to be misconfigured, please verify.'
    class: setting-invalid
    object: mailserver.env
    meaning: A setting or file is wrong; the line begins with its name.
    fix: Correct what the line names in mailserver.env.
    source: docker-mailserver/docker-mailserver target/scripts @c9b015dd
