# The queries that databases log with their durations. MySQL's entries have several lines, and need no format.
formats:
  # PostgreSQL, with log_min_duration_statement or log_duration
  - match:
      - 'duration: {duration:float} ms  statement: {statement:rest}'
      - 'duration: {duration:float} ms  execute {}: {statement:rest}'
      - 'LOG:  duration: {duration:float} ms$'
    category: query
    unit: ms
    examples:
      - line: "2026-01-01 10:00:00.000 UTC [7] LOG:  duration: 250.0 ms  statement: DELETE FROM jobs WHERE status='failed'"
        gives: {statement: 'DELETE FROM jobs WHERE status=?', duration: 0.25, outcome: done, role: ordinary}
      - line: 'INFO import ended, duration: 250 ms'
        gives: {category: none}
  - match:
      - 'duration: {duration:float} ms  parse {}: {statement:rest}'
      - 'duration: {duration:float} ms  bind {}: {statement:rest}'
    category: query
    step: true
    unit: ms
    examples:
      - line: '2026-01-01 10:00:00.000 UTC [7] LOG:  duration: 250.0 ms  bind <unnamed>: SELECT $1'
        gives: {duration: 0.25, isRepeat: true}

  # MongoDB since 4.4
  - match: '"msg":"Slow query"'
    fields: {job: attr.ns, statement: attr.command, duration: attr.durationMillis}
    category: query
    unit: ms
    examples:
      - line: '{"s":"I","msg":"Slow query","attr":{"ns":"shop.carts","command":{"find":"carts","filter":{"owner":"ann"}},"durationMillis":250}}'
        gives: {statement: 'shop.carts find {"owner":?}', duration: 0.25}
  - match: '"msg":"Slow query"{}"ok":0,"errMsg":'
    outcome: failed
    examples:
      - line: '{"s":"I","msg":"Slow query","attr":{"ns":"a.b","command":{"find":"b"},"ok":0,"errMsg":"too late","durationMillis":250}}'
        gives: {outcome: failed}

  # Earlier MongoDB, by collection and command; Elasticsearch and OpenSearch, by index
  - match:
      - '] command {job:word} {}command: {statement:word} {} {duration:int}ms$'
      - '[{job:host}][{:int}] took[{}], took_millis[{duration:int}]'
      - '[{job:host}/{:host}] took[{}], took_millis[{duration:int}]'
      - '"message": "[{job:host}][{}"took_millis": "{duration:int}"'
      - '"message": "[{job:host}/{}"took_millis": "{duration:int}"'
    category: query
    unit: ms
    examples:
      - line: '2026-01-01T10:00:00.000+0000 I COMMAND  [conn7] command shop.carts command: find { find: "carts" } protocol:op_msg 250ms'
        gives: {statement: shop.carts find, duration: 0.25}
      - line: '[2026-01-01T10:00:00,000][INFO ][index.search.slowlog.query] [a] [carts][0] took[250.1ms], took_millis[250], source[{}]'
        gives: {statement: carts, duration: 0.25}
  - match: '"elasticsearch.slowlog.message":"[{job}]'
    fields: {duration: elasticsearch.slowlog.took_millis}
    category: query
    unit: ms
    examples:
      - line: '{"elasticsearch.slowlog.message":"[carts][0]","elasticsearch.slowlog.took_millis":250}'
        gives: {statement: carts, duration: 0.25}
