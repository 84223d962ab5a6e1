# Compose reads an include that lies outside the project, so a name is not missing for certain.
- run: logtriage compose check ./outside/c.yaml
  status: 0
  output:
    lacks: [does not exist, undeclared]
- run: logtriage compose check ./remote/c.yaml
  status: 0
  output:
    lacks: [does not exist, refuses]
- run: logtriage compose check ./alone/c.yaml
  status: 1
  output:
    has: [does not exist, undeclared]
