product: solr
images: [solr, apache/solr, bitnami/solr]
data:
  - {path: /var/solr, uid: 8983}
rules:
  - role: ready
    match:
      - 'o.e.j.s.Server Started @'
      - 'o.e.j.s.Server Started Server@'
  - match: 'Cannot write to {path} as {}:'
    class: path-not-permitted
    object: /var/solr
    meaning: The data folder belongs to another user.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 8983:8983 /var/solr`'
    source: docker-solr/docker-solr 8.0/scripts/init-var-solr @70e930e6
  - match: 'Could not find any cores'
    class: database-not-prepared
    meaning: No Solr core has been created.
    fix: 'Use command: solr-precreate NAME.'
    source: docker-solr/docker-solr 5.5/scripts/solr-create @70e930e6
