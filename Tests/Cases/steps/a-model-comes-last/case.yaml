# An error that leads to no rule, instruction or line gets no made-up step.
- run: logtriage ./name.log
  output:
    has: "next: To ask a language model, add --format prompt or --ask COMMAND."
