# An error is printed once and as text. Data that it quotes, is kept, and --verbose has the lines next to it.
- run: logtriage ./object.log --width 200
  output:
    has: 'cannot open the ledger: the ledger is sealed (code=30)'
    lacks: ['{"', '| FATAL']
- run: logtriage ./data.log --width 200
  output:
    has: '{"amount":30,"account":"cash"}'
- run: logtriage ./exit.log
  output:
    has: permission denied
    lacks: 'also:'
- run: logtriage ./reason.log --width 200 --verbose
  output:
    has: the month has already been closed
- run: logtriage ./long.log --width 300
  first-line:
    has: reopened by this program.
    lacks: Ask the auditor
  output:
    has: '| … Ask the auditor to lift the seal'
- run: logtriage ./quoted.log --width 300
  output:
    has: sealed by an auditor. Ask the auditor to lift the seal
