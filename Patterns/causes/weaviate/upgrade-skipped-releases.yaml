title: The upgrade skipped a data migration
explanation: >-
  Each release migrates the files on disk by one step, and this upgrade skipped releases. The
  collections exist, but their objects are still in old files that this release cannot read.
class: data-version
applies-to: weaviate
evidence:
  - {finding: weaviate/raft/old-schema-taken-over, expected: true}
  - {finding: weaviate/api/files-without-objects, counts: 0}
requires:
  - [weaviate/raft/old-schema-taken-over]
  - [weaviate/api/files-without-objects, weaviate/api/holds-nothing]
remedy:
  title: Stop, save the data, and upgrade step by step from the old release
  danger:
    - text: >-
        Do not load the objects again and do not delete anything before the old files are saved: they
        still hold all objects.
  steps:
    - do: Stop the node
      command: |-
        {compose} stop {weaviate.services}
    - do: Save the data of each node before anything starts again
      command: '{cluster:save} --yes'
    - do: >-
        Go back to the release that wrote the data, on a new volume. Fill it from your backup from
        before the upgrade, or from the files you just saved, and check that the objects are there
    - do: Then upgrade one minor release at a time, always to its latest patch release. Check after each start
      command: '{cluster:verify}'
source: "weaviate/weaviate cluster/store.go @v1.25.0; langgenius/dify #27291"
