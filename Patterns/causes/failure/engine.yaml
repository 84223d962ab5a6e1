title: Docker reports an error
explanation: >-
  The error comes from Docker Engine or Compose, not from a program in a container. It may concern a
  network, a volume, an image or a driver.
prior: frequent
class: engine
last-resort: true
evidence:
  - finding: failure/engine
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/engine
    strength: usually
remedy:
  title: 'Fix the error that Docker reports'
  steps: []
source: the words that programs use for this kind of fault
