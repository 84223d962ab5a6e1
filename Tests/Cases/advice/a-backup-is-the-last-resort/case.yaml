# Each kind of damage gets its own way to keep the data, and a backup only as the last resort.
- run: logtriage ./log.log --verbose --width 400
  output:
    has: [run pg_resetwal -f, Only if the backup is more complete]
    lacks: zero_damaged_pages=on
- run: logtriage ./page.log --verbose --width 400
  output:
    has: [zero_damaged_pages=on, Only if the backup is more complete]
    lacks: run pg_resetwal -f
- run: logtriage ./dump.log --verbose --width 400
  output:
    has: [If a replica still has the keys, current append-only file, Only if that fails]
    lacks: --fix
