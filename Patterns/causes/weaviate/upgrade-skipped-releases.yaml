title: The upgrade skipped a data migration
explanation: >-
  Each release migrates the files on disk by one step, and this upgrade skipped releases. The
  collections exist, but their objects are still in old files that this release cannot read.
prior: rare
class: data-version
applies-to: weaviate
evidence:
  - finding: weaviate/raft/old-schema-taken-over
    strength: always
    leak: uncommon
  - finding: weaviate/api/files-without-objects
    strength: usually
    leak: common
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
    - do: Save its data before anything starts again
      command: |-
        for s in {weaviate.services}; do [ ! -s saved-$s.tar ] || mv saved-$s.tar saved-$s.tar.$(date +%s)
          {compose} run --rm --no-deps -T --entrypoint tar $s -C {weaviate.data-path} -cf - . > saved-$s.tar; done; ls -l saved-*.tar
      expect: one non-empty file for each node
    - do: >-
        Go back to the release that wrote the data. Use the data from before the upgrade (your
        backup, or the files you just saved), and check that the objects are there
      command: 'grep -n "image:" {compose-file}'
    - do: >-
        Then upgrade one minor release at a time, always to its latest patch release. Count the
        objects after each start. This shows the current release
      command: |-
        {compose} config --images
      check: |-
        logtriage cluster $(printf ' --node %s' {weaviate.addresses})
      expect: as many objects as before
source: "weaviate/weaviate cluster/store.go @v1.25.0; langgenius/dify #27291"
