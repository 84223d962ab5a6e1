# Each kind of damage gets its own way to keep the data, and a backup only if that fails.
- run: logtriage ./log.log --verbose --width 400
  output:
    has: [run pg_resetwal -f, Only if that fails]
    lacks: zero_damaged_pages=on
- run: logtriage ./page.log --verbose --width 400
  output:
    has: [zero_damaged_pages=on, Only if that fails]
    lacks: run pg_resetwal -f
- run: logtriage ./dump.log --verbose --width 400
  output:
    has: [If a replica still has the keys, current append-only file, Only if that fails]
    lacks: --fix
