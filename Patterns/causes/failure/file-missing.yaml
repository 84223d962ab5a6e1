title: A file or folder that the program needs is missing
explanation: '{failure/file-missing:means}'
prior: frequent
class: file-missing
last-resort: true
evidence:
  - finding: failure/file-missing
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/file-missing
    strength: usually
remedy:
  title: 'Add the missing file, or correct the path'
  steps:
    - do: 'Add the file, or correct its path in the mount or in the settings of {service}'
    - do: 'Recreate {service}'
      command: '{up}'
source: the words that programs use for this kind of fault
