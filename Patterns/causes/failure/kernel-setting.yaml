title: A kernel setting blocks the program
explanation: >-
  The program needs another sysctl, ulimit, capability, seccomp or cgroup setting. Some of these can
  be set only on the host.
class: kernel-setting
last-resort: true
evidence:
  - {finding: failure/kernel-setting, decisive: true}
  - failure/perhaps/kernel-setting
remedy:
  title: 'Raise the limit or grant the privilege in the error message'
  steps: []
source: the words that programs use for this kind of fault
