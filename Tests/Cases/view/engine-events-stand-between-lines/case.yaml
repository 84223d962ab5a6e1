# The engine's events stand between the lines, except with --raw.
- run: logtriage view .
  output:
    has:
      - "done\n10:00:04.500 db  | *** exited with status 137\n"
      - "137"
- run: logtriage view . --raw
  output:
    lacks:
      - "done\n10:00:04.500 db  | *** exited with status 137\n"
      - "137"
