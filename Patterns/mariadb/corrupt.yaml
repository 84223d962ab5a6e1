title: 'InnoDB cannot open its data'
severity: error
match:
  - 'Database page corruption on disk or a failed'
  - 'Missing FILE_CHECKPOINT'
  - 'InnoDB: Plugin initialization aborted'
source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
examples:
  match:
    - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Database page corruption on disk or a failed read of file'
    - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Missing FILE_CHECKPOINT(1234) at 1300'
    - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Plugin initialization aborted with error Data structure corruption'
  no-match:
    - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'
