product: ntfy
images: [binwiederhier/ntfy]
data:
  - {path: /var/cache/ntfy, note: 'messages and attachments'}
  - {path: /var/lib/ntfy, note: 'users'}
rules:
  - match: 'Listening on {}, ntfy {}, log level is'
    role: ready
  - match: 'user database directory {folder} does not exist or is not accessible'
    class: file-missing
    object: '{folder}'
    meaning: The folder of auth-file is not mounted or may not be entered.
    fix: 'Mount a volume at {folder} and give it to the user of the container.'
    source: binwiederhier/ntfy#1625; binwiederhier/ntfy docs/install.md @81a486ad
  - match: 'attempt to write a readonly database'
    class: path-not-permitted
    object: cache-file
    meaning: The database files belong to another user than the one of the container.
    fix: 'Give the mounted folders to the user in user:, with all files in them.'
    source: binwiederhier/ntfy#1774; binwiederhier/ntfy docs/install.md @81a486ad
  - match: 'unexpected schema version: version {found} is higher than current version {known}'
    class: data-version
    object: cache-file, auth-file
    meaning: A newer ntfy has written this database.
    fix: Use the newer image again, or restore the copy from before the upgrade.
    source: binwiederhier/ntfy server/message_cache.go @81a486ad
  - match: 'if set, base-url must'
    class: setting-invalid
    object: base-url
    meaning: 'The address has no http:// or https://, or has a path.'
    fix: 'Set NTFY_BASE_URL=https://ntfy.example.com, without a path behind it.'
    source: binwiederhier/ntfy cmd/serve.go @81a486ad
  - match: 'if attachment-cache-dir is set, base-url must also be set'
    class: setting-missing
    object: base-url
    meaning: Attachments need the public address.
    fix: Set NTFY_BASE_URL.
    source: binwiederhier/ntfy cmd/serve.go @81a486ad
  - match: 'if upstream-base-url is set, base-url must also be set'
    class: setting-missing
    object: base-url
    meaning: The upstream server must be told this server's address.
    fix: Set NTFY_BASE_URL.
    source: binwiederhier/ntfy cmd/serve.go @81a486ad
  - match: 'cannot set enable-signup, enable-login, enable-reserve-topics, or stripe-secret-key if auth-file is not set'
    class: setting-missing
    object: auth-file
    meaning: Logins need a file of users.
    fix: Set NTFY_AUTH_FILE=/var/lib/ntfy/user.db and mount a volume there.
    source: binwiederhier/ntfy cmd/serve.go @81a486ad
  - match: 'if set, auth-default-access must start set to'
    class: setting-invalid
    object: auth-default-access
    meaning: The value is none of read-write, read-only, write-only and deny-all.
    fix: Set one of these four.
    source: binwiederhier/ntfy cmd/serve.go @81a486ad
