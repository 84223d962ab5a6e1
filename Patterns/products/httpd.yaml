product: httpd
images: [httpd, bitnami/apache, ubuntu/apache2]
image-names: [httpd]
repository: https://github.com/docker-library/httpd
data:
  - {path: /usr/local/apache2/htdocs, read: true, note: 'workers run as www-data, 33 in Debian and 82 in Alpine tags'}
rules:
  - match: "Invalid command '{directive}', perhaps misspelled or defined by a module not included in the server configuration"
    class: setting-invalid
    any-program: true
    object: '{directive}'
    meaning: The directive is misspelled, or the module that provides it is not loaded.
    fix: 'Check the spelling of {directive}, and enable its module: with a2enmod on Debian, or with its LoadModule line in httpd.conf.'
    source: apache/httpd server/config.c @0cb68044
    examples:
      match:
        - 'Invalid command ''ProxyPass'', perhaps misspelled or defined by a module not included in the server configuration'
  - match: 'Cannot load {file} into server:'
    class: module-missing
    object: '{file}'
    meaning: A module file is missing or does not match the image.
    fix: Use the paths of this image (modules/mod_x.so).
    source: apache/httpd modules/core/mod_so.c @0cb68044
  - match: 'AH00526: Syntax error on line {line} of {file}:'
    class: setting-invalid
    object: '{file}:{line}'
    meaning: The next line has the reason.
    fix: Correct it; httpd -t tests the configuration.
    source: apache/httpd server/config.c @0cb68044
  - match: 'AH00112: Warning: DocumentRoot [{path}] does not exist'
    class: file-missing
    object: DocumentRoot
    meaning: The folder with the pages is not mounted.
    fix: Mount DocumentRoot.
    source: apache/httpd server/core.c @0cb68044
  - match: '(98)Address already in use: AH00072: make_sock: could not bind to address {address}'
    class: port-taken
    meaning: The port is in use in this network namespace.
    fix: Stop the other server or change Listen.
    source: apache/httpd server/listen.c @0cb68044
  - match: '(13)Permission denied: AH00072: make_sock: could not bind to address {address}'
    class: path-not-permitted
    meaning: An unprivileged user may not open port 80.
    fix: 'Listen on 8080 when user: is set.'
    source: apache/httpd server/listen.c @0cb68044
  - match: "SSLCertificateFile: file '{file}' does not exist or is empty"
    class: tls
    object: '{file}'
    meaning: The certificate is not in the container.
    fix: Mount the certificate at {file}, and check that its source on the host is a file and not a folder.
    source: apache/httpd modules/ssl/ssl_engine_config.c @0cb68044
  - match: "AH00035: access to {uri} denied (filesystem path '{path}') because search permissions are missing on a component of the path"
    class: path-not-permitted
    object: '{path}'
    meaning: The user www-data may not enter the mounted folder.
    fix: Let the user of the web server enter (x) each folder that leads to {path}.
    source: apache/httpd server/request.c @0cb68044
  - match: 'AH00957: {}: attempt to connect to {address} failed'
    class: connection-refused
    object: '{address}'
    meaning: The upstream service does not listen there; visitors see 503.
    fix: Use the service name and its container port.
    source: apache/httpd modules/aaa/mod_authnz_fcgi.c @0cb68044
  - match: "AH00558: httpd: Could not reliably determine the server's fully qualified domain name, using {}. Set the 'ServerName' directive globally to suppress this message"
    role: noise
    meaning: Cosmetic.
  - match: 'caught {}, shutting down gracefully'
    role: noise
    meaning: Caused by docker stop, or by resizing the terminal when the container runs with a tty.
  - match: 'AH01630: client denied by server configuration:'
    role: noise
    meaning: A request for a restricted path was denied; scanners often send these. Add Require all granted only for a folder that should be public.
