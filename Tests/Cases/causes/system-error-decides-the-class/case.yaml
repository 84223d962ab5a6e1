# The system's error in a line decides the class of the failure.
- run: logtriage ./denied
  output:
    has: "[failure/path-not-permitted]"
- run: logtriage ./other
  output:
    has: "[failure/setting-invalid]"
