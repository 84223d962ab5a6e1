# A signature without advice is a warning, and a problem only in a folder that has the file .strict.
- run: logtriage patterns check ./own
  status: 0
  errors:
    has: till/drawer-stuck can head a report and has no advice
- run: logtriage patterns check ./strict
  status: 1
  output:
    has: till/drawer-stuck can head a report and has no advice
- run: logtriage patterns check ./advised
  status: 0
