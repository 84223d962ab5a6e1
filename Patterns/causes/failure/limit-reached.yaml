title: A limit is reached
explanation: >-
  The program or its server has used up its connections, files, processes or quota. Either the limit
  is too low, or something is not released.
class: limit-reached
last-resort: true
evidence:
  - {finding: failure/limit-reached, decisive: true}
  - failure/perhaps/limit-reached
remedy:
  title: 'Raise the limit in the error message, or reduce usage'
  steps: []
source: the words that programs use for this kind of fault
