title: 'The data folder does not match this PostgreSQL'
explanation: >-
  PostgreSQL reads only data that the same major version wrote on the same kind of platform. Usually
  the image tag was changed on a volume with data. The data is intact.
class: data-version
applies-to: postgres
evidence:
  - {finding: postgres/data-version, decisive: true, expected: true}
  - container/image-changed
  - {finding: container/recreated, counts: 0}
  - {finding: container/restart-loop, counts: 0}
requires:
  - postgres/data-version
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{postgres.run:cat} /var/lib/postgresql/data/PG_VERSION'
  why: 'this command shows the version that created the data'
remedy:
  title: 'Run the version that created the data, and upgrade later with a dump. For a new database on version 18 or later, mount the volume at /var/lib/postgresql'
  danger: >-
    Do not delete or re-initialise the volume: the data would be lost. The old image still reads it.
    If your image is a variant (alpine, PostGIS, pgvector), keep the variant and change only the
    version.
  steps:
    - do: 'Run the version that created the data'
      set: {image: '{postgres.old-image}'}
      of: postgres
      otherwise:
        - do: 'Check which version created the data, and set the image to it. If there is no data yet, mount the volume at /var/lib/postgresql, as version 18 and later require'
          command: &version "{postgres.run:sh} -c 'cat /dev/null $(find /var/lib/postgresql -name PG_VERSION | head -1)'"
        - do: 'Check which version created the data, and set the image to that major version'
          command: *version
        - do: 'Run the version that created the data. If there is no data yet and the image is version 18 or later, mount the volume at /var/lib/postgresql'
    - do: 'Recreate the container; the volume is kept'
      operation: recreate
      of: postgres
      check: '{postgres.sql} -c "select version()"'
      expect: 'the old version, with all data'
    - do: 'To upgrade later: dump everything to a file, then import it into the new version on a new volume'
      why: 'From 13 or older, set the passwords again after the import: newer images ask for SCRAM, and the dump may hold MD5 hashes.'
      optional: true
      command: |-
        [ ! -s all.sql ] || mv all.sql all.sql.$(date +%s)
        {postgres.exec} sh -c 'pg_dumpall -U "${POSTGRES_USER:-postgres}"' > all.sql
      check: 'tail -3 all.sql'
      expect: 'PostgreSQL database cluster dump complete'
source: 'see the sources of its signatures and checks; for the remedy, PostgreSQL manual, Upgrading a PostgreSQL Cluster, and docker-library/docs postgres/content.md @c4a9ba41'
