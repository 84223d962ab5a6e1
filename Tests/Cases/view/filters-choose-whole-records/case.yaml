# Filters choose whole records.
- run: logtriage view . --errors
  output:
    has: [KeyError, /price]
    lacks: [/items, slow query]
- run: logtriage view . --where 'status>=500'
  output:
    has: /price
    lacks: [/items, KeyError]
- run: logtriage view . --where 'status>=200' --where 'route~ITEM'
  output:
    has: /items
    lacks: /price
- run: logtriage view . --where 'ms>800'
  output:
    has: slow query
    lacks: ready
- run: logtriage view . --where 'level>=warn'
  output:
    has: slow query
    lacks: ready
- run: logtriage view . --grep port=80
  output:
    has: ready
    lacks: slow query
- run: logtriage view . --grep '/price 500'
  output:
    has: /price
    lacks: [HTTP/1.1, /items]
- run: logtriage view . --grep '500 12'
  output:
    has: HTTP/1.1
    lacks: /items
- run: logtriage view . --service db
  output:
    has: slow query
    lacks: ready
- run: logtriage view . --grep keyerror
  output:
    has: Traceback
    lacks: slow query
- run: logtriage view . --grep checkpoint --context 1
  output:
    has: [KeyError, /price]
    lacks: [slow query, /items]
- run: logtriage view . --since 10:00:02 --until 10:00:04
  output:
    has: [slow, checkpoint]
    lacks: [ready, /price]
- run: logtriage view . --since 2026-01-01T10:00:06Z --until 10:05
  output:
    has: [/price, /items]
    lacks: KeyError
