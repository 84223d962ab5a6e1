# Common health checks that pass, and make their server log an error each time.
# `lines` are the starts of the server's message, with * for any text; `better` is a check that does not cause it.

# `pg_isready` takes the name of the system's user for the role, and the role's for the database.
- lines:
    - 'role "root" does not exist'
    - 'database "root" does not exist'
    # `-U $NAME -d …` with an empty variable.
    - 'role "-d" does not exist'
  better: pg_isready -U USER -d DATABASE
# `mysqladmin ping` passes although its login is refused.
- lines:
    - "Access denied for user 'root'@'localhost' (using password: NO)"
    - "Access denied for user 'root'@'127.0.0.1' (using password: NO)"
    # Without -u, it takes the name of the system's user, which no application logs in with.
    - "Access denied for user 'mysql'@'*' (using password: NO)"
  better: mysqladmin ping with a login
