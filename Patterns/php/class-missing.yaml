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
