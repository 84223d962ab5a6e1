# Every command hides a secret that only an unprinted line labels; a harmless label hides nothing.
- run: logtriage ./secret --json
  output:
    has: password-1
    lacks: Wm4tRx81bQz6
- run: logtriage ./secret --json --grep refused
  output:
    has: password-1
    lacks: Wm4tRx81bQz6
- run: logtriage errors ./secret
  output:
    has: password-1
    lacks: Wm4tRx81bQz6
- run: logtriage view ./secret --errors
  output:
    has: password-1
    lacks: Wm4tRx81bQz6
- run: logtriage view ./secret --raw --tail 1
  output:
    has: password-1
    lacks: Wm4tRx81bQz6
- run: logtriage stats ./secret --by shelf --grep items
  output:
    has: password-1
    lacks: Wm4tRx81bQz6
- run: logtriage errors ./harmless
  output:
    has: Wm4tRx81bQz6
