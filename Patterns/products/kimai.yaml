product: kimai
images: [kimai/kimai2]
ready:
  - 'resuming normal operations'
  - 'ready to handle connections'
refuses:
  - says: 'Testing DB:Access denied (1045)'
    class: wrong-credentials
    object: DATABASE_URL
    means: The database refuses user or password.
    fix: Give DATABASE_URL and the database container the same user and password; a database that exists keeps its old one.
    source: kimai/kimai .docker/dbtest.php @1f421c27
  - says: 'Testing DB:Operation timed out (0-2002)'
    class: peer-unreachable
    object: DATABASE_URL
    means: The database gives no answer.
    fix: Put both services on one network and use the service name in DATABASE_URL.
    source: kimai/kimai .docker/dbtest.php @1f421c27
  - says: 'Testing DB:Connection could not be established (0-2002)'
    class: setting-invalid
    object: DATABASE_URL
    means: The host is localhost, where the container finds no database.
    fix: Use the service name of the database in DATABASE_URL.
    source: kimai/kimai .docker/dbtest.php @1f421c27
  - says: 'Testing DB:Connection refused (0-2002)'
    class: connection-refused
    object: DATABASE_URL
    means: The database is not up yet or listens on another port.
    fix: It tries again every 3 seconds; if that does not end, check host and port in DATABASE_URL.
    source: kimai/kimai .docker/dbtest.php @1f421c27
  - says: 'Testing DB:{cause} (0)'
    class: name-not-resolved
    object: DATABASE_URL
    means: The database cannot be reached; the line says why.
    fix: 'Write DATABASE_URL as mysql://USER:PASSWORD@SERVICE/NAME?charset=utf8mb4 and percent-encode special characters.'
    source: kimai/kimai .docker/dbtest.php @1f421c27
harmless:
  - says: 'APP_SECRET: generated a new unique secret'
    why: It is kept in the volume of var/data.
data:
  - {path: /opt/kimai/var/data}
  - {path: /opt/kimai/var/plugins}
