product: graylog
images: [graylog/graylog, graylog/graylog-datanode, graylog2/graylog]
data:
  - {path: /usr/share/graylog/data}
rules:
  - match: 'Graylog server up and running'
    role: ready
  - match: 'The minimum length for "password_secret" is'
    class: setting-invalid
    object: GRAYLOG_PASSWORD_SECRET
    meaning: The secret is too short.
    fix: Set GRAYLOG_PASSWORD_SECRET to at least 16 characters, the same after each start.
    source: seen in public reports
  - match: 'Missing {variable} environment variable'
    class: setting-missing
    object: '{variable}'
    meaning: A setting that must be given is missing.
    fix: Set {variable} under environment:.
    source: Graylog2/graylog-docker @94968e4a
  - match: 'are set but are mutually exclusive'
    class: setting-invalid
    meaning: The same value is given directly and as a file.
    fix: Remove one of the two.
    source: Graylog2/graylog-docker docker-entrypoint.sh @94968e4a
