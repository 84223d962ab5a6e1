# The line that a rule knows is the headline, and not the notice that follows it.
- run: logtriage ./option.log --width 200
  first-line:
    has: Unrecognized VM option 'UseOldGC'
