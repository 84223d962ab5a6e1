product: freshrss
images: [freshrss/freshrss, lscr.io/linuxserver/freshrss, linuxserver/freshrss]
data:
  - {path: /var/www/FreshRSS/data}
  - {path: /var/www/FreshRSS/extensions}
rules:
  - match: 'FreshRSS database error: {cause}'
    class: connection-refused
    object: '--db-host'
    meaning: The installation cannot use the database.
    fix: In FRESHRSS_INSTALL give --db-host the service name of the database, with the same user, password and name.
    source: FreshRSS/FreshRSS cli/do-install.php @6c58b905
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
    meaning: The login method is none of form, http_auth and none.
    fix: Correct it in FRESHRSS_INSTALL.
    source: FreshRSS/FreshRSS cli/do-install.php @6c58b905
  - match: 'FreshRSS invalid default username!'
    class: setting-invalid
    object: '--default-user'
    meaning: The user name has other characters than letters and digits.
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
