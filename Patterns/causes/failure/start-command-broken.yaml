title: The start command cannot run
explanation: >-
  The entrypoint or command is missing, is not executable, or is quoted wrongly. A script also fails
  with Windows line endings.
class: start-command-broken
last-resort: true
evidence:
  - {finding: failure/start-command-broken, decisive: true}
  - failure/perhaps/start-command-broken
remedy:
  title: 'Correct the start command'
  steps: []
source: the words that programs use for this kind of fault
