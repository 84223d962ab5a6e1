title: A device is missing
explanation: '{failure/device-missing:means}'
prior: frequent
class: device-missing
last-resort: true
evidence:
  - finding: failure/device-missing
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/device-missing
    strength: usually
remedy:
  title: 'Pass the device to the container'
  steps:
    - do: 'Pass the device to {service} under devices:, with its path on the host'
    - do: 'Recreate {service}'
      command: '{up}'
source: the words that programs use for this kind of fault
