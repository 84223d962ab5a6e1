product: openproject
images: [openproject/openproject, openproject/community]
ready:
  - 'Listening on http'
refuses:
  - says: 'You are using a legacy volume path for your postgres data.'
    class: data-version
    object: '/var/openproject/pgdata'
    means: The volume is mounted at the path of an old image, so it stops.
    fix: Mount the same volume at /var/openproject/pgdata; the data stays.
    source: opf/openproject docker/prod/entrypoint.sh
  - says: 'You are using a legacy volume path for your openproject data.'
    class: data-version
    object: '/var/openproject/assets'
    means: The volume is mounted at the path of an old image, so it stops.
    fix: Mount the same volume at /var/openproject/assets; the data stays.
    source: opf/openproject docker/prod/entrypoint.sh
harmless:
  - says: 'existing PostgreSQL cluster found in'
    why: The ordinary start with data.
data:
  - {path: /var/openproject/assets}
  - {path: /var/openproject/pgdata, note: 'only in the all-in-one image'}
