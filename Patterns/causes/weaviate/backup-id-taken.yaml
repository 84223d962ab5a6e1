title: The backup id is already in use
explanation: >-
  Weaviate never overwrites a backup. A job with a fixed id succeeds only once.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: weaviate/request/backup-id-taken, decisive: true}
requires:
  - weaviate/request/backup-id-taken
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/backup/*
remedy:
  title: Give each backup a new id
  steps:
    - do: Put the date and time into the id, with only lowercase letters, digits, _ and -
source: see the sources of its signatures and checks
