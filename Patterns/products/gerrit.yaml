product: gerrit
images: [gerritcodereview/gerrit]
data:
  - {path: /var/gerrit/git}
  - {path: /var/gerrit/etc}
  - {path: /var/gerrit/db}
  - {path: /var/gerrit/index}
rules:
  - match: 'Gerrit Code Review {} ready'
    role: ready
  - match: "No index versions for index '{name}' ready; run java -jar"
    class: data-version
    object: '{name}'
    meaning: 'The index {name} is missing or of an older version.'
    fix: 'Back up the volumes, then rebuild the index once: `docker compose -f {compose-file} run --rm {service} init`'
    source: GerritCodeReview/gerrit lucene VersionManager.java; GerritCodeReview/docker-gerrit ubuntu/24/entrypoint.sh @e367f4f9
  - match: 'expected schema version {needed}.{}Run init to upgrade'
    class: data-version
    object: '{needed}'
    meaning: The data were written by an older Gerrit.
    fix: 'Back up the volumes, then upgrade them once: `docker compose -f {compose-file} run --rm {service} init`'
    source: GerritCodeReview/gerrit NoteDbSchemaVersionCheck.java; GerritCodeReview/docker-gerrit ubuntu/24/entrypoint.sh @e367f4f9
  - match: 'expected schema version {needed}. Downgrade is not supported'
    class: data-version
    object: '{needed}'
    meaning: A newer Gerrit has written these data.
    fix: >-
      Use the newer image again. To downgrade instead, stop the container and copy its whole data folder. Then restore
      the pre-upgrade backup; changes since the backup are lost.
    replaces-data: true
    source: GerritCodeReview/gerrit NoteDbSchemaVersionCheck.java
    examples:
      match:
        - |
          gerrit-1  | Unsupported schema version 185; expected schema version 184. Downgrade is not supported
          gerrit-1 exited with code 1
      no-match:
        - 'expected schema version 7. Downgrade is not supported: No space left on device'
  - match: 'Initializing Gerrit site ...'
    role: noise
    meaning: Normal at the first start.
