# The status and the duration of an event are numbers.
- run: logtriage view . --json --where 'duration>1s'
  output:
    has: '"status":503,"outcome":"failed","duration":1.5'
    lacks: GET /a
