# redis-check-aof repairs only the append-only file.
- run: logtriage fix ./snapshot.log
  output:
    has: If a replica still has the keys
    lacks: redis-check-aof
- run: logtriage fix ./append-only.log
  output:
    has: redis-check-aof
    lacks: If a replica still has the keys
