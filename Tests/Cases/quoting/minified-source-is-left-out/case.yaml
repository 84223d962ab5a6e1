# A minified source line is not quoted.
- run: logtriage ./night.log --width 1000
  output:
    has: a.json
    lacks: function q
