# The text that a debug line quotes is not judged by its words, but a crash after it counts.
- run: logtriage errors ./prose.log
  output:
    lacks: apologise
- run: logtriage errors ./crash.log
  output:
    has: cannot open the drawer
