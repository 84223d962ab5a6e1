product: nexus
images: [sonatype/nexus3]
repository: https://github.com/sonatype/docker-nexus3
data:
  - {path: /nexus-data, uid: 200, written: true}
rules:
  - match: 'Started Sonatype Nexus {}'
    role: ready
  - match: "mkdir: cannot create directory '../sonatype-work/nexus3/log': Permission denied"
    class: path-not-permitted
    object: /nexus-data
    meaning: Uid 200 may not write to the mounted folder.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 200:200 /nexus-data`'
    source: flytreeleft/nexus3-keycloak-plugin#46; sonatype/docker-nexus3 Dockerfile and README.md @7b38e1c8
  - match: 'java.nio.file.AccessDeniedException: {path}'
    class: path-not-permitted
    any-program: true
    object: '{path}'
    meaning: A folder of the data volume belongs to another user.
    fix: 'If {path} is below /nexus-data, make the container''s user the owner of that folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 200:200 /nexus-data`'
    source: sonatype/chef-nexus-repository-manager#50
    examples:
      match:
        - |
          nexus-1  | java.nio.file.AccessDeniedException: /nexus-data/etc
          nexus-1 exited with code 1
  - match: "Cannot open local storage '{path}'"
    class: data-damaged
    object: '{path}'
    meaning: 'The old OrientDB store cannot be opened: wrong owner, or damage after a hard stop.'
    fix: >-
      Check that the user of the container may write to {path}, and that no other container uses it. Only if neither is
      the cause, stop the container, copy the volume and restore a backup of the database; changes since the backup are
      lost.
    versions: "<3.71"
    replaces-data: true
    source: sonatype/docker-nexus#96
    examples:
      match:
        - |
          nexus-1  | Cannot open local storage '/nexus-data/db/config'
          nexus-1 exited with code 1
      no-match:
        - 'Cannot open local storage ''/data/main.db'': Permission denied'
  - match: 'The database is read only; SQL statement'
    class: path-not-permitted
    object: nexus.mv.db
    meaning: The H2 file was copied in with a wrong owner.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 200:200 /nexus-data`'
    source: sonatype/nexus-public#545; sonatype/docker-nexus3 Dockerfile and README.md @7b38e1c8
  - match: 'Unable to initialize blob store directory structure: {name}'
    class: path-not-permitted
    object: '{name}'
    meaning: The blob folder on the (network) disk cannot be written.
    fix: Check that the user of the container may write to the mount of the blob store.
    source: sonatype/docker-nexus#56
