# The headline names the file, and --explain says why its error was chosen.
- run: logtriage ./till.log
  first-line:
    has: "till.log: the drawer is jammed"
  output:
    lacks: ["see:", Only logs, container that wrote]
- run: logtriage ./till.log --format json
  output:
    has: '"headline": "till.log: the drawer is jammed"'
- run: logtriage ./till.log --explain till
  output:
    has: "quoted error: till.log:2, because it ranks first"
