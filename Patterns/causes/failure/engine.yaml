title: Docker reports an error
explanation: >-
  The error comes from Docker Engine or Compose, not from a program in a container. It may concern a
  network, a volume, an image or a driver.
class: engine
last-resort: true
evidence:
  - {finding: failure/engine, decisive: true}
  - failure/perhaps/engine
remedy:
  title: 'Fix the error that Docker reports'
  steps: []
source: the words that programs use for this kind of fault
