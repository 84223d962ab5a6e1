# A missing column is a fault where it is raised.
- run: logtriage ./raised/night.log --width 1000
  output:
    has: migration
- run: logtriage ./logged/night.log --width 1000
  output:
    lacks: migration
