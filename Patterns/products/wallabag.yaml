product: wallabag
images: [wallabag/wallabag]
repository: https://github.com/wallabag/wallabag
data:
  - {path: /var/www/wallabag/data}
  - {path: /var/www/wallabag/web/assets/images}
rules:
  - match: 'wallabag is ready!'
    role: ready
  - match: 'An exception occurred in the driver: {cause}'
    class: connection-refused
    object: SYMFONY__ENV__DATABASE_HOST
    meaning: The database does not answer or refuses the login.
    fix: Check the variables SYMFONY__ENV__DATABASE_HOST, _USER and _PASSWORD.
    source: doctrine/dbal
