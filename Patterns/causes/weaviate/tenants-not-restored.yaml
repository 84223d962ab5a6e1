title: A restore has left tenants empty
explanation: >-
  On this release a backup leaves out inactive tenants, and reports success. After its restore,
  each of them gets an empty shard when it is activated.
class: data-damaged
applies-to: weaviate
evidence:
  - {finding: weaviate/api/tenants-empty, decisive: true}
  - {finding: weaviate/logs/tenants-not-restored, counts: 2}
requires: [weaviate/api/tenants-empty]
risk-when:
  - finding: weaviate/logs/tenants-not-restored
    explanation: >-
      A restore had no files for the tenants {weaviate/logs/tenants-not-restored:tenants}. On this
      release a backup leaves out inactive tenants; look for their objects in another copy.
  - finding: weaviate/api/tenants-not-backed-up
    explanation: >-
      On this release a backup leaves out the inactive tenants of
      {weaviate/api/tenants-not-backed-up:collection}, and reports success. Activate them first.
remedy:
  title: Get the objects of these tenants from another copy
  danger: Keep all older backups and volumes; this backup has none of these objects.
  steps:
    - do: >-
        Import the objects again, or copy them from a backup that was made while these tenants were
        active. If they had none, pass --ignore weaviate/tenants-not-restored
    - do: Activate inactive tenants before each backup, or upgrade to 1.35.17, 1.36.10 or later
source: a live server, 1.32.5; weaviate/weaviate pull request 10851
