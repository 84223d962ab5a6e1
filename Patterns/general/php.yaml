rules:
  - id: php/child-killed
    title: 'A PHP worker was killed by a signal'
    severity: error
    match:
      - 'exited on signal {signal:int} (SIG'
    check: >-
      Read the signal in the line. SIGKILL usually means the memory limit, and SIGSEGV a fault in PHP or one of its
      extensions.
    source: 'php/php-src'
    examples:
      match:
        - 'WARNING: [pool www] child 7 exited on signal 9 (SIGKILL) after 3.1 seconds from start'
      no-match:
        - '[05-Jan-2026 10:00:00] NOTICE: configuration reloaded'

  - id: php/children-exhausted
    title: 'All PHP workers are busy'
    severity: warning
    match:
      - 'server reached pm.max_children setting'
    fix: Find the slow requests that keep the workers busy, or raise pm.max_children if the memory allows it.
    source: 'php/php-src'
    examples:
      match:
        - 'WARNING: [pool www] server reached pm.max_children setting (5), consider raising it'
      no-match:
        - '[05-Jan-2026 10:00:00] NOTICE: configuration reloaded'

  - id: php/class-missing
    title: 'A PHP class, file or extension is missing'
    severity: error
    match:
      - 'PHP Fatal error:  Uncaught Error: Class "{module}" not found'
      - 'Failed opening required ''{module}'''
      - 'could not find driver'
      # Only the functions of extensions; any other name is a mistake in the code.
      - 'Call to undefined function mysql'
      - 'Call to undefined function pg_'
      - 'Call to undefined function sqlsrv_'
      - 'Call to undefined function oci_'
      - 'Call to undefined function odbc_'
      - 'Call to undefined function mb_'
      - 'Call to undefined function iconv'
      - 'Call to undefined function curl_'
      - 'Call to undefined function gd_'
      - 'Call to undefined function image'
      - 'Call to undefined function exif_'
      - 'Call to undefined function gmp_'
      - 'Call to undefined function bcadd'
      - 'Call to undefined function bcmul'
      - 'Call to undefined function bcdiv'
      - 'Call to undefined function bcsub'
      - 'Call to undefined function bccomp'
      - 'Call to undefined function bcmod'
      - 'Call to undefined function bcpow'
      - 'Call to undefined function bcscale'
      - 'Call to undefined function ldap_'
      - 'Call to undefined function imap_'
      - 'Call to undefined function openssl_'
      - 'Call to undefined function sodium_'
      - 'Call to undefined function mcrypt_'
      - 'Call to undefined function simplexml_'
      - 'Call to undefined function xml_'
      - 'Call to undefined function utf8_'
      - 'Call to undefined function ctype_'
      - 'Call to undefined function grapheme_'
      - 'Call to undefined function idn_'
      - 'Call to undefined function numfmt_'
      - 'Call to undefined function gettext'
      - 'Call to undefined function bindtextdomain'
      - 'Call to undefined function pcntl_'
      - 'Call to undefined function posix_'
      - 'Call to undefined function socket_'
      - 'Call to undefined function apcu_'
      - 'Call to undefined function finfo_'
      - 'Call to undefined function ftp_'
      - 'Call to undefined function ssh2_'
      - 'Call to undefined function gzopen'
      - 'Call to undefined function bzopen'
      - 'Call to undefined function yaml_'
      - 'Call to undefined function opcache_'
      # PHP puts the caller's namespace before the name.
      - 'Call to undefined function {}\mysql'
      - 'Call to undefined function {}\pg_'
      - 'Call to undefined function {}\sqlsrv_'
      - 'Call to undefined function {}\oci_'
      - 'Call to undefined function {}\odbc_'
      - 'Call to undefined function {}\mb_'
      - 'Call to undefined function {}\iconv'
      - 'Call to undefined function {}\curl_'
      - 'Call to undefined function {}\gd_'
      - 'Call to undefined function {}\image'
      - 'Call to undefined function {}\exif_'
      - 'Call to undefined function {}\gmp_'
      - 'Call to undefined function {}\bcadd'
      - 'Call to undefined function {}\bcmul'
      - 'Call to undefined function {}\bcdiv'
      - 'Call to undefined function {}\bcsub'
      - 'Call to undefined function {}\bccomp'
      - 'Call to undefined function {}\bcmod'
      - 'Call to undefined function {}\bcpow'
      - 'Call to undefined function {}\bcscale'
      - 'Call to undefined function {}\ldap_'
      - 'Call to undefined function {}\imap_'
      - 'Call to undefined function {}\openssl_'
      - 'Call to undefined function {}\sodium_'
      - 'Call to undefined function {}\mcrypt_'
      - 'Call to undefined function {}\simplexml_'
      - 'Call to undefined function {}\xml_'
      - 'Call to undefined function {}\utf8_'
      - 'Call to undefined function {}\ctype_'
      - 'Call to undefined function {}\grapheme_'
      - 'Call to undefined function {}\idn_'
      - 'Call to undefined function {}\numfmt_'
      - 'Call to undefined function {}\gettext'
      - 'Call to undefined function {}\bindtextdomain'
      - 'Call to undefined function {}\pcntl_'
      - 'Call to undefined function {}\posix_'
      - 'Call to undefined function {}\socket_'
      - 'Call to undefined function {}\apcu_'
      - 'Call to undefined function {}\finfo_'
      - 'Call to undefined function {}\ftp_'
      - 'Call to undefined function {}\ssh2_'
      - 'Call to undefined function {}\gzopen'
      - 'Call to undefined function {}\bzopen'
      - 'Call to undefined function {}\yaml_'
      - 'Call to undefined function {}\opcache_'
    source: 'php/php-src'
    examples:
      match:
        - 'PHP Fatal error:  Uncaught Error: Class "Redis" not found in /app/index.php:3'
        - 'PHP Fatal error:  Uncaught Error: Failed opening required ''/app/vendor/autoload.php'' (include_path=''.:/usr/share/php'')'
        - 'PHP Fatal error:  Uncaught PDOException: could not find driver in /app/index.php:3'
        - 'PHP Fatal error:  Uncaught Error: Call to undefined function mysqli_connect() in /app/index.php:3'
        - 'PHP Fatal error:  Uncaught Error: Call to undefined function App\Cart\mb_strlen() in /app/src/Cart.php:3'
      no-match:
        - 'PHP Fatal error:  Uncaught Error: Call to undefined function count_items() in /app/lib/cart.php:3'
        - '[05-Jan-2026 10:00:00] NOTICE: configuration reloaded'

  - id: php/memory-limit
    title: 'A PHP script reached memory_limit'
    severity: error
    match:
      - 'Allowed memory size of {bytes:int} bytes exhausted'
    proves: 'The limit of PHP itself was reached.'
    source: 'php/php-src'
    examples:
      match:
        - 'PHP Fatal error:  Allowed memory size of 134217728 bytes exhausted (tried to allocate 20480 bytes) in /app/index.php on line 3'
      no-match:
        - '[05-Jan-2026 10:00:00] NOTICE: configuration reloaded'

  - id: php/time-limit
    title: 'A PHP script exceeded its time limit'
    severity: error
    match:
      - 'Maximum execution time of {seconds:int} seconds exceeded'
      - 'execution timed out ({seconds:float} sec), terminating'
    source: 'php/php-src'
    examples:
      match:
        - 'PHP Fatal error:  Maximum execution time of 30 seconds exceeded in /app/index.php on line 3'
        - 'WARNING: [pool www] child 7, script ''/app/index.php'' (request: "GET /index.php") execution timed out (31.2 sec), terminating'
      no-match:
        - '[05-Jan-2026 10:00:00] NOTICE: configuration reloaded'

  - id: php/uncaught
    title: 'A PHP script failed with an uncaught error'
    severity: neutral
    match:
      - 'PHP Fatal error:  Uncaught {exception}'
    unless:
      - 'Class "'
      - 'could not find driver'
      - 'undefined function'
      - 'Failed opening required'
    source: 'php/php-src'
    examples:
      match:
        - 'PHP Fatal error:  Uncaught RuntimeException: no configuration in /app/index.php:3'
      no-match:
        - '[05-Jan-2026 10:00:00] NOTICE: configuration reloaded'
