product: ntfy
images: [binwiederhier/ntfy]
repository: https://github.com/binwiederhier/ntfy
data:
  - {path: /var/cache/ntfy, note: 'messages and attachments'}
  - {path: /var/lib/ntfy, note: 'users'}
rules:
  - match: 'Listening on {}, ntfy {}, log level is'
    role: ready
  - match: 'user database directory {folder} does not exist or is not accessible'
    class: file-missing
    object: '{folder}'
    meaning: The folder of auth-file is not mounted or not accessible.
    fix: 'Mount a volume at {folder} and make the container''s user its owner.'
    source: binwiederhier/ntfy#1625; binwiederhier/ntfy docs/install.md @81a486ad
    examples:
      match:
        - |
          ntfy-1  | user database directory /var/lib/ntfy does not exist or is not accessible
          ntfy-1 exited with code 1
  - match: 'attempt to write a readonly database'
    class: path-not-permitted
    object: cache-file
    meaning: The database files are not owned by the container's user.
    fix: 'Change the owner of the mounted folders, and all files in them, to the user set in user:.'
    source: binwiederhier/ntfy#1774; binwiederhier/ntfy docs/install.md @81a486ad
    examples:
      match:
        - |
          ntfy-1  | attempt to write a readonly database
          ntfy-1 exited with code 1
  - match: 'unexpected schema version: version {found} is higher than current version {known}'
    class: data-version
    object: cache-file, auth-file
    meaning: A newer ntfy has written this database.
    fix: >-
      Use the newer image again. To downgrade instead, stop the container and copy its whole data folder. Then restore
      the pre-upgrade backup; changes since the backup are lost.
    replaces-data: true
    source: binwiederhier/ntfy server/message_cache.go @81a486ad
    examples:
      match:
        - |
          ntfy-1  | unexpected schema version: version 13 is higher than current version 12
          ntfy-1 exited with code 1
      no-match:
        - 'unexpected schema version: version 7 is higher than current version 7: No space left on device'
  - match: 'if set, base-url must'
    class: setting-invalid
    object: base-url
    meaning: 'The address has no http:// or https://, or has a path.'
    fix: 'Set NTFY_BASE_URL=https://ntfy.example.com, without a path.'
    source: binwiederhier/ntfy cmd/serve.go @81a486ad
    examples:
      match:
        - |
          ntfy-1  | if set, base-url must start with http:// or https://
          ntfy-1 exited with code 1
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
    meaning: Logins require a user database file.
    fix: Set NTFY_AUTH_FILE=/var/lib/ntfy/user.db and mount a volume there.
    source: binwiederhier/ntfy cmd/serve.go @81a486ad
  - match: 'if set, auth-default-access must start set to'
    class: setting-invalid
    object: auth-default-access
    meaning: The value is none of read-write, read-only, write-only and deny-all.
    fix: Set one of these four.
    source: binwiederhier/ntfy cmd/serve.go @81a486ad
