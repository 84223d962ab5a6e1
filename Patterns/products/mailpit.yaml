product: mailpit
images: [axllent/mailpit, ghcr.io/axllent/mailpit]
ready:
  - '[http] accessible via http'
refuses:
  - says: '[db] open {file}: {cause}'
    class: path-not-permitted
    object: '{file}'
    means: The file of the messages cannot be made.
    fix: Mount a folder there that the user of the container may write. Without MP_DATABASE it starts too, but deletes its messages at each stop.
    source: axllent/mailpit internal/storage/database.go @408b30d5
  - says: '[ui] HTTP password file not found or readable: {file}'
    class: file-missing
    object: '{file}'
    means: The list of web users is not in the container.
    fix: 'Mount it at {file}, or set MP_UI_AUTH with name:password.'
    source: axllent/mailpit config/config.go @408b30d5
  - says: '[smtp] password file not found or readable: {file}'
    class: file-missing
    object: '{file}'
    means: The list of mail users is not in the container.
    fix: Mount it at {file}.
    source: axllent/mailpit config/config.go @408b30d5
  - says: 'TLS certificate not found or readable: {file}'
    class: file-missing
    object: '{file}'
    means: The certificate is not in the container.
    fix: 'Mount it at {file}.'
    source: axllent/mailpit config/config.go @408b30d5
  - says: 'TLS key not found or readable: {file}'
    class: file-missing
    object: '{file}'
    means: The key of the certificate is not in the container.
    fix: 'Mount it at {file}.'
    source: axllent/mailpit config/config.go @408b30d5
  - says: 'invalid characters in Webroot ({value}).'
    class: setting-invalid
    object: MP_WEBROOT
    means: The path has characters that are not allowed.
    fix: Use letters, digits and the characters that the line lists.
    source: axllent/mailpit config/config.go @408b30d5
harmless:
  - says: '[smtpd] no message limit set'
    why: Only a hint.
  - says: 'has been deprecated, use MP_'
    why: The old name still works.
  - says: '[smtpd] rejected message to'
    why: A single message was refused; the server works.
data:
  - {path: /data, note: 'only with MP_DATABASE'}
