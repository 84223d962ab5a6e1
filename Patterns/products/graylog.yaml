product: graylog
images: [graylog/graylog, graylog/graylog-datanode, graylog2/graylog]
ready:
  - 'Graylog server up and running'
refuses:
  - says: 'The minimum length for "password_secret" is'
    class: setting-invalid
    object: GRAYLOG_PASSWORD_SECRET
    means: The secret is too short.
    fix: Set GRAYLOG_PASSWORD_SECRET to at least 16 characters, the same after each start.
    source: seen in public reports
  - says: 'Missing {variable} environment variable'
    class: setting-missing
    object: '{variable}'
    means: A setting that must be given is missing.
    fix: Set {variable} under environment:.
    source: Graylog2/graylog-docker @94968e4a
  - says: 'are set but are mutually exclusive'
    class: setting-invalid
    means: The same value is given directly and as a file.
    fix: Remove one of the two.
    source: Graylog2/graylog-docker docker-entrypoint.sh @94968e4a
data:
  - {path: /usr/share/graylog/data}
