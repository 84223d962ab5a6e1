# Values and files that a program cannot parse.
rules:
  - match:
      - 'unknown time zone {name}'
      - 'No time zone found with key {name}'
      - 'TZInfo::DataSourceNotFound'
      - 'TimeZoneNotFoundException'
    class: setting-invalid
    title: The time zone is not known in the container
    meaning: Small images have no time zone database. A misspelled name gives the same error.
    fix: Install tzdata in the final image, and use a name such as Europe/Berlin without quotes.
    examples:
      match:
        - 'panic: unknown time zone Europe/Berlin'

  - match:
      - 'first path segment in URL cannot contain colon'
      - 'unsupported protocol scheme "{}"'
      - 'missing protocol scheme'
      - 'relative URL without a base'
      - 'No connection adapters were found for'
      - 'No scheme supplied'
      - 'URL is missing an ''http://'' or ''https://'' protocol'
    class: setting-invalid
    title: A URL has no valid scheme
    meaning: The setting is empty, holds only a host name, or begins with a quote.
    fix: >-
      Write the full URL with its scheme, such as http://api:8080, and check that its variable is set in the container.
    examples:
      match:
        - 'requests.exceptions.InvalidSchema: No connection adapters were found for ''api:8000/items'''

  - match: 'is not a valid URL'
    class: setting-invalid
    title: A value is not a complete URL
    meaning: The program expects a URL with a scheme and a host.
    fix: Find the setting with this value, and write it as a full URL that begins with its scheme, such as https://.
    examples:
      match:
        - 'InvalidArgumentException: "shop.example.org" is not a valid URL'

  - match:
      - 'invalid port {port} after host'
      - 'invalid URL escape'
      - 'Port could not be cast to integer value'
    class: setting-invalid
    title: A URL has an invalid port or an unescaped character
    meaning: 'A character such as #, / or % in a password breaks the URL. An unset port variable has a similar effect.'
    fix: Percent-encode special characters in the user name and password, and check that the port is a number.
    examples:
      match:
        - 'ValueError: Port could not be cast to integer value as ''None'''

  - match:
      - 'missing port in address'
      - 'too many colons in address'
    class: setting-invalid
    title: An address is not in the form host:port
    meaning: This setting takes a host and a port, and not a URL.
    fix: Write it like db:5432, or :8080 for a listener. Put an IPv6 address in brackets.
    examples:
      match:
        - 'error: listen tcp: address 8080: missing port in address'

  - match:
      - 'bind: cannot assign requested address'
      - 'bind() to {address} failed (99:'
      - 'bind socket: Cannot assign requested address'
      - 'listen EADDRNOTAVAIL'
    unless: ['from daemon', 'userland proxy']
    class: setting-invalid
    title: The server tries to listen on an address that it does not have
    meaning: A container has its own addresses, and cannot bind those of the host.
    fix: >-
      Let the program listen on 0.0.0.0 inside the container. To restrict access to one host address, put that address
      into the port mapping.
    examples:
      match:
        - 'Error: listen EADDRNOTAVAIL: address not available 192.168.1.20:3000'

  - match:
      - 'Expecting value: line {n} column {} (char {})'
      - 'invalid character ''<'' looking for beginning of value'
      - 'Unexpected token ''<'', {} is not valid JSON'
      - 'Unexpected token < in JSON at position'
    class: setting-invalid
    title: The program expected JSON and got something else
    meaning: A response or file is empty or malformed, or is an HTML error page.
    check: >-
      Look at the text that the failing call parses. For a response, log its status and check the URL. For a file or
      variable, correct its JSON.
    examples:
      match:
        - 'json.decoder.JSONDecodeError: Expecting value: line 1 column 1 (char 0)'

  - match:
      - 'time: invalid duration "{value}"'
      - 'missing unit in duration'
    class: setting-invalid
    title: A duration has no valid unit
    meaning: Go durations need a unit, and the largest unit is the hour.
    fix: Write the value like 30s, 5m or 24h.
    examples:
      match:
        - 'panic: time: missing unit in duration "30"'

  - match:
      - 'The environment file is invalid'
      - 'Failed to parse dotenv file'
    class: setting-invalid
    title: The .env file cannot be parsed
    meaning: Usually a value contains spaces and has no quotes.
    fix: Write each line as NAME=value, and put values with spaces in double quotes.
    examples:
      match:
        - 'Failed to parse dotenv file. Encountered unexpected whitespace at [My Shop].'

  - match:
      - 'unknown option to `s'''
      - 'unterminated `s'' command'
    class: setting-invalid
    title: A value breaks a sed command
    meaning: A script inserts a value that contains sed's delimiter or a line break.
    fix: Use a delimiter that the value does not contain, as in s|old|new|, or fill the template with envsubst.
    examples:
      match:
        - 'sed: -e expression #1, char 18: unknown option to `s'''

  - match:
      - 'File is not a zip file'
      - 'zip END header not found'
      - 'Invalid or corrupt jarfile {path}'
      - 'Compressed file ended before the end-of-stream marker'
    class: data-damaged
    title: An archive is incomplete or has another format
    meaning: A download was interrupted or saved an error page, or the wrong file was copied.
    fix: >-
      Check the file's size and type, and the COPY line or mount that provides it. Then download or build it again, or
      restore it from a backup.
    replaces-data: true
    examples:
      match:
        - 'Error: Invalid or corrupt jarfile /app/app.jar'
      no-match:
        - 'File is not a zip file: No space left on device'
