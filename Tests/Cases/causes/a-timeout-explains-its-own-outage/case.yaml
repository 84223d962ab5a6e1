# The next fault follows so soon that the application's log has one series of failures for both.
- run: logtriage ./failing --format markdown
  output:
    has: "api failed: Error: timeout of 2500ms exceeded"
    lacks: do not show why
# An application that answers all its requests is not blamed for its timeouts.
- run: logtriage ./working --format markdown
  output:
    lacks: api failed
