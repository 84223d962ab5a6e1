# Lines without times count under the last minutes only if the log ends with them.
- run: logtriage ./earlier.log
  output:
    lacks: like the one below
- run: logtriage ./last.log
  output:
    has: like the one below
