# redis-check-aof repairs only the append-only file.
- run: logtriage fix ./snapshot.log
  output:
    has: Replace the damaged .rdb file
    lacks: redis-check-aof
- run: logtriage fix ./append-only.log
  output:
    has: redis-check-aof
    lacks: Replace the damaged .rdb file
