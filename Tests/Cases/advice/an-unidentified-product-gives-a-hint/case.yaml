# The advice of a product is a fix for that product, a hint for an unknown one, and nothing for another.
- run: logtriage ./own.log --patterns ./rules
  output:
    has: ['fix: Eject it', eject 7, 'check: Look into the drawer']
- run: logtriage ./unknown.log --patterns ./rules
  output:
    has: 'hint: till prints this message. Eject it'
    lacks: 'fix:'
- run: logtriage ./unknown.log --patterns ./rules --format markdown
  output:
    has: [till prints this message, Look into the drawer]
- run: logtriage ./unknown.log --patterns ./rules --json
  output:
    has: ['"hint": true', '"automatic": false']
- run: logtriage ./other.log --patterns ./rules
  output:
    lacks: Eject
