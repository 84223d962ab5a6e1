title: 'The append-only file of Redis is damaged or missing'
severity: error
match:
  - 'Bad file format reading the append only file {file:word}'
  - 'Unexpected end of file reading the append only file {file:word}'
  - 'AOF manifest file is not valid'
  - 'The AOF file appendonly.aof{} doesn''t exist'
source: 'redis/redis src, and recordings of 7.0'
examples:
  match:
    - '1:M 05 Jan 2026 10:00:00.000 # Bad file format reading the append only file appendonly.aof.1.incr.aof: make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>'
    - '1:M 05 Jan 2026 10:00:00.000 # Unexpected end of file reading the append only file appendonly.aof.1.incr.aof. You can: 1) Make a backup of your AOF file'
    - '1:M 05 Jan 2026 10:00:00.000 # AOF manifest file is not valid'
    - '1:M 05 Jan 2026 10:00:00.000 # The AOF file appendonly.aof.1.base.rdb doesn''t exist'
  no-match:
    - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'
