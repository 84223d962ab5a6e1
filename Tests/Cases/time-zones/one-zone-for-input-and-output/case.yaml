# --timezone applies to typed and to printed clock times, but not to JSON or to a time with a zone.
- run: logtriage view . --timezone Europe/Berlin --since 14:25
  output:
    is: |
      -- 2026-07-01 CEST
      14:26:00.000 web | late
- run: logtriage view . --timezone +02:00 --until 2026-07-01T14:25 --json
  output:
    has: '"time":"2026-07-01T12:20:00.000000000Z"'
    lacks: late
- run: logtriage view . --timezone Europe/Berlin --since 2026-07-01T12:25:00Z
  output:
    has: late
    lacks: early
- run: logtriage view . --timezone Europe/Berlin --since 2026-07-02
  status: 3
  errors:
    has: from 2026-07-01 14:20:00 CEST to 2026-07-01 14:26:00 CEST
- run: logtriage templates . --timezone Europe/Berlin
  output:
    has: [first seen (CEST), "2026-07-01T14:20:00"]
- run: logtriage view . --timezone Europe/Bremen
  status: 2
  errors:
    has: "--timezone Europe/Bremen: no such time zone"
