product: freshrss
images: [freshrss/freshrss, lscr.io/linuxserver/freshrss, linuxserver/freshrss]
ready:
  - 'resuming normal operations'
refuses:
  - says: 'FreshRSS database error: {cause}'
    class: connection-refused
    object: '--db-host'
    means: The installation cannot use the database.
    fix: In FRESHRSS_INSTALL give --db-host the service name of the database, with the same user, password and name.
    source: FreshRSS/FreshRSS cli/do-install.php @6c58b905
  - says: 'FreshRSS could not write configuration file!: {file}'
    class: path-not-permitted
    object: '{file}'
    means: The data folder cannot be written.
    fix: 'Let the web server write the data folder: in the official images through the group www-data (cli/access-permissions.sh sets that), in those of linuxserver through PUID and PGID.'
    source: FreshRSS/FreshRSS cli/do-install.php @6c58b905
  - says: 'FreshRSS access right problem while creating migrations version file!'
    class: path-not-permitted
    object: /var/www/FreshRSS/data
    means: The data folder cannot be written.
    fix: 'Let the web server write the data folder: in the official images through the group www-data (cli/access-permissions.sh sets that), in those of linuxserver through PUID and PGID.'
    source: FreshRSS/FreshRSS cli/do-install.php @6c58b905
  - says: 'FreshRSS invalid authentication method!'
    class: setting-invalid
    object: '--auth-type'
    means: The way of logging in is none of form, http_auth and none.
    fix: Correct it in FRESHRSS_INSTALL.
    source: FreshRSS/FreshRSS cli/do-install.php @6c58b905
  - says: 'FreshRSS invalid default username!'
    class: setting-invalid
    object: '--default-user'
    means: The user name has other characters than letters and digits.
    fix: Choose another in FRESHRSS_INSTALL.
    source: FreshRSS/FreshRSS cli/do-install.php @6c58b905
  - says: 'FreshRSS error: invalid username: {name}'
    class: setting-invalid
    object: FRESHRSS_USER
    means: The user name has characters that are not allowed.
    fix: Use letters and digits in FRESHRSS_USER.
    source: FreshRSS/FreshRSS cli/_cli.php @6c58b905
harmless:
  - says: 'FreshRSS already installed; no change performed.'
    why: The automatic installation does this on each later start.
  - says: 'FreshRSS user already exists; no change performed.'
    why: As above.
data:
  - {path: /var/www/FreshRSS/data}
  - {path: /var/www/FreshRSS/extensions}
