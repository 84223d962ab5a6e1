title: "PostgreSQL's user id has no name in the image"
severity: error
match:
  - 'could not look up effective user ID {uid:int}: user does not exist'
  - 'could not look up local user ID {uid:int}'
source: 'postgres/postgres src/backend, and recordings of 14 to 16'
examples:
  match:
    - 'initdb: error: could not look up effective user ID 1234: user does not exist'
    - 'psql: error: could not look up local user ID 1234: user does not exist'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
