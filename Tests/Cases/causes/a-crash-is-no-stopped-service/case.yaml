# That a client misses the service does not replace the reason of its crash.
- run: logtriage . --width 200
  output:
    has: JAVA_OPTS
    lacks: [unknown reason, compose start]
