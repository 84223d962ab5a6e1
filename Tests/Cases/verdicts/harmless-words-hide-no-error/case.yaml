# A few harmless words, such as "0 failed", hide no error.
- run: logtriage ./worker/night.log --width 1000
  first-line:
    lacks: HEALTHY
- run: logtriage ./telemetry/night.log --width 1000
  output:
    begins: HEALTHY
