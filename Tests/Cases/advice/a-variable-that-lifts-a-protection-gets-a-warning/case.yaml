# A program may ask for a variable that turns its login off. An ordinary variable needs no warning.
- run: logtriage ./exempting.log --width 200
  output:
    has: ['danger: Judging by its name, TILL_UNAUTHENTICATED_API turns a protection off']
- run: logtriage ./ordinary.log --width 200
  output:
    has: TILL_AUTH_URL
    lacks: turns a protection off
