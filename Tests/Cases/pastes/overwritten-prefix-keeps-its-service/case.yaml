# A line whose prefix a carriage return overwrote stays with its service.
- run: logtriage ./paste.log --width 1000 --format terminal
  output:
    begins: FAULTY  till
    lacks: unknown
