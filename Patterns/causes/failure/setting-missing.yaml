title: A required setting is missing
explanation: >-
  The program needs a variable, option or configuration entry that is not set. Compose passes an
  empty string for a variable without a value.
class: setting-missing
last-resort: true
evidence:
  - {finding: failure/setting-missing, decisive: true}
  - failure/perhaps/setting-missing
remedy:
  title: 'Add the missing setting'
  steps:
    - do: 'Set {found.setting} in the compose file or its env file'
      otherwise: []
    - do: 'Recreate {service}'
      operation: recreate
source: the words that programs use for this kind of fault
