title: A required setting is missing
explanation: '{failure/setting-missing:means}'
prior: frequent
class: setting-missing
last-resort: true
evidence:
  - finding: failure/setting-missing
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/setting-missing
    strength: usually
remedy:
  title: 'Add the missing setting'
  steps:
    - do: 'Give {service} the setting that the error names'
    - do: 'Recreate {service}'
      command: '{up}'
source: the words that programs use for this kind of fault
