title: A module or library is missing
explanation: >-
  The program needs a library, extension or plugin that it cannot load. The image does not have it,
  or a mount hides it.
class: module-missing
last-resort: true
evidence:
  - {finding: failure/module-missing, decisive: true}
  - failure/perhaps/module-missing
remedy:
  title: 'Use an image that has the module, or install it in yours'
  steps: []
source: the words that programs use for this kind of fault
