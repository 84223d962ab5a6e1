product: kimai
images: [kimai/kimai2]
repository: https://github.com/kimai/kimai
data:
  - {path: /opt/kimai/var/data}
  - {path: /opt/kimai/var/plugins}
rules:
  - match: 'Testing DB:Access denied (1045)'
    class: wrong-credentials
    object: DATABASE_URL
    meaning: The database refuses user or password.
    fix: Give DATABASE_URL and the database container the same user and password; a database that exists keeps its old one.
    source: kimai/kimai .docker/dbtest.php @1f421c27
  - match: 'Testing DB:Operation timed out (0-2002)'
    class: peer-unreachable
    object: DATABASE_URL
    meaning: The database gives no answer.
    fix: Put both services on one network and use the service name in DATABASE_URL.
    source: kimai/kimai .docker/dbtest.php @1f421c27
  - match: 'Testing DB:Connection could not be established (0-2002)'
    class: setting-invalid
    object: DATABASE_URL
    meaning: The host is localhost, where the container finds no database.
    fix: Use the service name of the database in DATABASE_URL.
    source: kimai/kimai .docker/dbtest.php @1f421c27
  - match: 'Testing DB:Connection refused (0-2002)'
    class: connection-refused
    object: DATABASE_URL
    meaning: The database is not up yet or listens on another port.
    fix: It tries again every 3 seconds; if that persists, check host and port in DATABASE_URL.
    source: kimai/kimai .docker/dbtest.php @1f421c27
  - match: 'Testing DB:{cause} (0)'
    class: name-not-resolved
    object: DATABASE_URL
    meaning: The database cannot be reached; the line says why.
    fix: 'Write DATABASE_URL as mysql://USER:PASSWORD@SERVICE/NAME?charset=utf8mb4 and percent-encode special characters.'
    source: kimai/kimai .docker/dbtest.php @1f421c27
  - match: 'APP_SECRET: generated a new unique secret'
    role: noise
    meaning: It is kept in the volume of var/data.
