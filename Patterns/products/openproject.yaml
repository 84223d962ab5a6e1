product: openproject
images: [openproject/openproject, openproject/community]
repository: https://github.com/opf/openproject
data:
  - {path: /var/openproject/assets}
  - {path: /var/openproject/pgdata, note: 'only in the all-in-one image'}
rules:
  - match: 'You are using a legacy volume path for your postgres data.'
    class: data-version
    object: '/var/openproject/pgdata'
    meaning: The volume is mounted at the path of an old image, so it stops.
    fix: Mount the same volume at /var/openproject/pgdata; the data stays.
    source: opf/openproject docker/prod/entrypoint.sh
  - match: 'You are using a legacy volume path for your openproject data.'
    class: data-version
    object: '/var/openproject/assets'
    meaning: The volume is mounted at the path of an old image, so it stops.
    fix: Mount the same volume at /var/openproject/assets; the data stays.
    source: opf/openproject docker/prod/entrypoint.sh
  - match: 'existing PostgreSQL cluster found in'
    role: noise
    meaning: Normal when starting with existing data.
