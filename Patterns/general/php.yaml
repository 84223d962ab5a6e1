rules:
  - id: php/child-killed
    title: 'A PHP worker was killed by a signal'
    severity: error
    match:
      - 'exited on signal {signal:int} (SIG'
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
      - 'Call to undefined function {module:word}'
    source: 'php/php-src'
    examples:
      match:
        - 'PHP Fatal error:  Uncaught Error: Class "Redis" not found in /app/index.php:3'
        - 'PHP Fatal error:  Uncaught Error: Failed opening required ''/app/vendor/autoload.php'' (include_path=''.:/usr/share/php'')'
        - 'PHP Fatal error:  Uncaught PDOException: could not find driver in /app/index.php:3'
        - 'PHP Fatal error:  Uncaught Error: Call to undefined function mysqli_connect() in /app/index.php:3'
      no-match:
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
