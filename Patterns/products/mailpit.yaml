product: mailpit
images: [axllent/mailpit, ghcr.io/axllent/mailpit]
repository: https://github.com/axllent/mailpit
data:
  - {path: /data, note: 'only with MP_DATABASE'}
rules:
  - match: '[http] accessible via http'
    role: ready
  - match: '[db] open {file}: {cause}'
    class: path-not-permitted
    object: '{file}'
    meaning: The message database file cannot be created.
    fix: Mount a folder there that the user of the container may write. Without MP_DATABASE it starts too, but deletes its messages at each stop.
    source: axllent/mailpit internal/storage/database.go @408b30d5
  - match: '[ui] HTTP password file not found or readable: {file}'
    class: file-missing
    object: '{file}'
    meaning: The list of web users is not in the container.
    fix: 'Mount it at {file}, or set MP_UI_AUTH with name:password.'
    source: axllent/mailpit config/config.go @408b30d5
  - match: '[smtp] password file not found or readable: {file}'
    class: file-missing
    object: '{file}'
    meaning: The list of mail users is not in the container.
    fix: Mount it at {file}.
    source: axllent/mailpit config/config.go @408b30d5
  - match: 'TLS certificate not found or readable: {file}'
    class: file-missing
    object: '{file}'
    meaning: The certificate is not in the container.
    fix: 'Mount it at {file}.'
    source: axllent/mailpit config/config.go @408b30d5
  - match: 'TLS key not found or readable: {file}'
    class: file-missing
    object: '{file}'
    meaning: The key of the certificate is not in the container.
    fix: 'Mount it at {file}.'
    source: axllent/mailpit config/config.go @408b30d5
  - match: 'invalid characters in Webroot ({value}).'
    class: setting-invalid
    object: MP_WEBROOT
    meaning: The path has characters that are not allowed.
    fix: Use letters, digits and the characters that the line lists.
    source: axllent/mailpit config/config.go @408b30d5
  - match: '[smtpd] no message limit set'
    role: noise
    meaning: Only a hint.
  - match: 'has been deprecated, use MP_'
    role: noise
    meaning: The old name still works.
  - match: '[smtpd] rejected message to'
    role: noise
    meaning: A single message was refused; the server works.
