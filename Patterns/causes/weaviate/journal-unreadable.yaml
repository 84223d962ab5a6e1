title: A repair may be open; its journal is unreadable
explanation: >-
  The repair may be open, with data set aside and clients stopped. Its journal belongs to the user who
  began it, or is damaged.
class: cluster-membership
applies-to: weaviate
open-repair: true
evidence:
  - {finding: weaviate/repair-unknown, decisive: true, expected: true}
requires: [weaviate/repair-unknown]
explains: [weaviate/*, container/*, a-stopped-service]
remedy:
  title: Take over the files of the repair, and run logtriage again
  danger: Do not start nodes or clients by hand, and keep the folders named before-repair.
  steps:
    - do: Take over the files of the repair
      command: 'sudo chown -R "$(id -u)" ./{weaviate/repair-unknown:repair}-repair.*'
    - do: Run logtriage again. If the journal is damaged, logtriage cluster verify says how to go on
source: the journal of `logtriage cluster set-aside`
