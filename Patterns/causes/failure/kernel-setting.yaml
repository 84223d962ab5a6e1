title: The host or container has too low a limit, or lacks a privilege
explanation: '{failure/kernel-setting:means}'
prior: frequent
class: kernel-setting
last-resort: true
evidence:
  - finding: failure/kernel-setting
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/kernel-setting
    strength: usually
remedy:
  title: 'Raise the limit or grant the privilege in the error message'
  steps:
    - do: 'Raise the limit or grant the privilege that the error names'
    - do: 'Recreate {service}'
      command: '{up}'
source: the words that programs use for this kind of fault
