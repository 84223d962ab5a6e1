# The program's own advice is the step, unless it is empty, harmful, or belongs to another message.
- run: logtriage ./instruction.log
  output:
    has: "next: The log says: Please run the tariff import before the first start"
- run: logtriage ./instruction.log --format json
  output:
    has: '"text": "The log says: Please run the tariff import'
- run: logtriage ./instruction.log --format markdown
  output:
    has: "Next: The log says: Please run"
- run: logtriage ./link.log
  output:
    has: ["the log links", "https://docs.example.com/errors/tariffs"]
- run: logtriage ./harmful.log
  output:
    lacks: The log says
- run: logtriage ./other-message.log
  output:
    lacks: The log says
