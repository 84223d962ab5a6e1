# A name that a project may hold is the step; an id of one run is not, and a model comes last.
- run: logtriage ./name.log
  output:
    has: "next: Find where your project uses that name:  git grep -n StripHeaders"
    lacks: --ask
- run: logtriage ./id.log
  output:
    has: "next: To ask a language model, add --format prompt or --ask COMMAND."
    lacks: git grep
- run: logtriage ./secret.log
  output:
    lacks: [git grep, Tr0ubadorHorse]
