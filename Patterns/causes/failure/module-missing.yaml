title: The image lacks a library, module or extension
explanation: '{failure/module-missing:means}'
prior: frequent
class: module-missing
last-resort: true
evidence:
  - finding: failure/module-missing
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/module-missing
    strength: usually
remedy:
  title: 'Use an image that has the module, or install it in yours'
  steps:
    - do: 'Install the module in the image, or use an image that has it'
    - do: 'Build and start {service}'
      command: '{rebuild}'
source: the words that programs use for this kind of fault
