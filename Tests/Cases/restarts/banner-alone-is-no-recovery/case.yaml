# A new banner alone does not clear an error.
- run: logtriage ./paste.log --width 1000 --format terminal
  output:
    has: permission denied
