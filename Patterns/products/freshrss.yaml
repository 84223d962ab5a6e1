product: freshrss
images: [freshrss/freshrss, lscr.io/linuxserver/freshrss, linuxserver/freshrss]
repository: https://github.com/FreshRSS/FreshRSS
data:
  - {path: /var/www/FreshRSS/data}
  - {path: /var/www/FreshRSS/extensions}
rules:
  - match: 'FreshRSS database error: {cause}'
    class: connection-refused
    object: '--db-host'
    meaning: The installation cannot use the database.
    fix: In FRESHRSS_INSTALL, set --db-host to the database's service name, and use the matching user, password and database name.
    source: FreshRSS/FreshRSS cli/do-install.php @6c58b905
    examples:
      match:
        - |
          freshrss-1  | FreshRSS database error: Connection refused
  - match: 'FreshRSS could not write configuration file!: {file}'
    class: path-not-permitted
    object: '{file}'
    meaning: The data folder cannot be written.
    fix: 'Let the web server write the data folder: in the official images through the group www-data (cli/access-permissions.sh sets that), in those of linuxserver through PUID and PGID.'
    source: FreshRSS/FreshRSS cli/do-install.php @6c58b905
  - match: 'FreshRSS access right problem while creating migrations version file!'
    class: path-not-permitted
    object: /var/www/FreshRSS/data
    meaning: The data folder cannot be written.
    fix: 'Let the web server write the data folder: in the official images through the group www-data (cli/access-permissions.sh sets that), in those of linuxserver through PUID and PGID.'
    source: FreshRSS/FreshRSS cli/do-install.php @6c58b905
  - match: 'FreshRSS invalid authentication method!'
    class: setting-invalid
    object: '--auth-type'
    meaning: The authentication method must be form, http_auth or none.
    fix: Correct it in FRESHRSS_INSTALL.
    source: FreshRSS/FreshRSS cli/do-install.php @6c58b905
  - match: 'FreshRSS invalid default username!'
    class: setting-invalid
    object: '--default-user'
    meaning: The user name contains characters other than letters and digits.
    fix: Choose another in FRESHRSS_INSTALL.
    source: FreshRSS/FreshRSS cli/do-install.php @6c58b905
  - match: 'FreshRSS error: invalid username: {name}'
    class: setting-invalid
    object: FRESHRSS_USER
    meaning: The user name has characters that are not allowed.
    fix: Use letters and digits in FRESHRSS_USER.
    source: FreshRSS/FreshRSS cli/_cli.php @6c58b905
  - match: 'FreshRSS already installed; no change performed.'
    role: noise
    meaning: The automatic installation does this on each later start.
  - match: 'FreshRSS user already exists; no change performed.'
    role: noise
    meaning: The automatic installation does this on each later start.
