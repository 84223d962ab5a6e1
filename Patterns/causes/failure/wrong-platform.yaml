title: The image is not compatible with this CPU or system
explanation: '{failure/wrong-platform:means}'
prior: frequent
class: wrong-platform
last-resort: true
evidence:
  - finding: failure/wrong-platform
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/wrong-platform
    strength: usually
remedy:
  title: 'Use an image for this CPU architecture'
  steps:
    - do: 'Use an image for the host''s CPU architecture'
    - do: 'Recreate {service}'
      command: '{up}'
source: the words that programs use for this kind of fault
