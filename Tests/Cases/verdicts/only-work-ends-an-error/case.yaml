# Later work ends an error; waiting does not.
- run: logtriage ./working/paste.log --width 1000
  first-line:
    lacks: refused
- run: logtriage ./waiting/paste.log --width 1000
  first-line:
    has: refused
