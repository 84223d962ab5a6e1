product: baserow
images: [baserow/baserow, baserow/backend]
repository: https://github.com/bram2w/baserow
data:
  - {path: /baserow/data}
rules:
  - match: 'Baserow is now available at'
    role: ready
  - match: 'PostgreSQL did not become available in time'
    class: connection-refused
    object: DATABASE_HOST
    meaning: The database did not answer.
    fix: Check DATABASE_HOST and DATABASE_PASSWORD.
    source: bram2w/baserow backend/docker/docker-entrypoint.sh @01c464ff
  - match: 'You have set DATABASE_HOST to localhost'
    class: setting-invalid
    object: DATABASE_HOST
    meaning: Inside a container localhost is the container itself.
    fix: Set DATABASE_HOST to the name of the database service.
    source: bram2w/baserow deploy/all-in-one @01c464ff
  - match: 'You have set REDIS_HOST to localhost'
    class: setting-invalid
    object: REDIS_HOST
    meaning: Inside a container localhost is the container itself.
    fix: Set REDIS_HOST to the name of the Redis service.
    source: bram2w/baserow deploy/all-in-one @01c464ff
