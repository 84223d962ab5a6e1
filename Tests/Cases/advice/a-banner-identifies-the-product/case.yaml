# A product that announces its start with a version gets its own fix, and no hint of another product.
- run: logtriage ./own.log --patterns ./rules --width 200
  output:
    has: 'fix: Eject'
- run: logtriage ./other.log --patterns ./rules --width 200
  output:
    lacks: Eject
# A program that only names the product is not that product.
- run: logtriage ./client.log --patterns ./rules --width 200
  output:
    has: 'hint: till prints this message'
# Any program may log these words.
- run: logtriage ./common.log --patterns ./rules --width 200
  output:
    lacks: TILL_LEDGER
