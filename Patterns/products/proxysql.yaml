product: proxysql
images: [proxysql/proxysql, severalnines/proxysql]
repository: https://github.com/sysown/proxysql
data:
  - {path: /var/lib/proxysql, note: 'settings changed at run time; they count more than the file after the first start'}
rules:
  - match: 'Unable to open config file {file} specified in the command line. Aborting!'
    class: file-missing
    object: '{file}'
    meaning: The configuration is not in the container.
    fix: 'Mount it at {file}.'
    source: sysown/proxysql src/main.cpp @5cc418bb
  - match: "ProxySQL Error: Access denied for user '{user}'@'{host}'"
    class: wrong-credentials
    object: '{user}'
    meaning: "The client's user or password is not in the table mysql_users."
    fix: 'Add {user} with the password of the database to mysql_users, then LOAD MYSQL USERS TO RUNTIME.'
    source: sysown/proxysql lib/MySQL_Session.cpp @5cc418bb
  - match: 'Current RLIMIT_NOFILE is very low: {limit}'
    class: limit-reached
    object: ulimits
    meaning: The open file limit is too low.
    fix: 'Set ulimits: nofile: 102400 for the service.'
    source: sysown/proxysql src/main.cpp @5cc418bb
  - match: 'Unable to open or parse config file {file}'
    class: setting-invalid
    object: '{file}'
    meaning: The configuration has an error.
    fix: 'Correct {file}; check its quotes and semicolons.'
    source: sysown/proxysql lib/ProxySQL_Admin.cpp @5cc418bb
