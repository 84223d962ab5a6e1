# Two faults of one class do not share the place of their step.
- run: logtriage ./out.log ./compose.yaml
  status: 1
  output:
    has: ["See compose.yaml:4", "See compose.yaml:7"]
