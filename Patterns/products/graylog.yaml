product: graylog
images: [graylog/graylog, graylog/graylog-datanode, graylog2/graylog]
repository: https://github.com/Graylog2/graylog2-server
data:
  - {path: /usr/share/graylog/data}
rules:
  - match: 'Graylog server up and running'
    role: ready
  - match: 'The minimum length for "password_secret" is'
    class: setting-invalid
    object: GRAYLOG_PASSWORD_SECRET
    meaning: The secret is too short.
    fix: If Graylog has data, restore the old GRAYLOG_PASSWORD_SECRET, which decrypts it. For a new installation, set it to at least 16 characters, and keep it the same across restarts.
    source: seen in public reports
    examples:
      match:
        - |
          graylog-1  | The minimum length for "password_secret" is 16 characters.
          graylog-1 exited with code 1
  - match: 'Missing {variable} environment variable'
    class: setting-missing
    object: '{variable}'
    meaning: A required setting is missing.
    fix: Set {variable} under environment:.
    source: Graylog2/graylog-docker @94968e4a
  - match: 'are set but are mutually exclusive'
    class: setting-invalid
    meaning: The same value is given directly and as a file.
    fix: Remove one of the two.
    source: Graylog2/graylog-docker docker-entrypoint.sh @94968e4a
