# Errors that ended minutes before a crash are an incident of their own; those just before it are not.
- run: logtriage ./earlier --format markdown
  output:
    has: 10:01:40 to 10:02:15
- run: logtriage ./same --format markdown
  output:
    lacks: 2 incidents
