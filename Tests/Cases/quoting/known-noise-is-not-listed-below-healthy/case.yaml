# A report leaves out what the product always logs. Other errors stay, and `errors` lists all.
- run: logtriage ./noise
  output:
    begins: HEALTHY
    lacks: AH00558
- run: logtriage errors ./noise
  output:
    has: AH00558
- run: logtriage ./other --width 200
  output:
    has: the thumbnail cannot be stored
