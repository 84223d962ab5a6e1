product: tomcat
images: [tomcat, bitnami/tomcat]
repository: https://github.com/docker-library/tomcat
data:
  - {path: /usr/local/tomcat/webapps, read: true}
rules:
  - match: 'Server startup in [{}] milliseconds'
    role: ready
    any-program: true
  - match: 'One or more listeners failed to start. Full details will be found in the appropriate container log file'
    class: program-bug
    meaning: A component of the web application raised an error at startup.
    fix: Read localhost.{date}.log in the logs folder, which does not go to docker logs.
    source: apache/tomcat java/org/apache/catalina/core/LocalStrings.properties @84ac9af072
  - match: 'Failed to initialize component [{component}]'
    class: port-taken
    meaning: A connector could not open its port or read its certificate.
    fix: Free the port; check the keystore path and its permissions.
    source: apache/tomcat java/org/apache/catalina/util/LocalStrings.properties @84ac9af072
  - match: 'Failed to create server shutdown socket on address [{address}] and port [{port}]'
    class: port-taken
    object: '{port}'
    meaning: The shutdown port (8005) is in use.
    fix: Give each Tomcat on the host network its own shutdown port.
    source: apache/tomcat java/org/apache/catalina/core/LocalStrings.properties @84ac9af072
    examples:
      match:
        - |
          tomcat-1  | Failed to create server shutdown socket on address [localhost] and port [8005]
          tomcat-1 exited with code 1
  - match: 'The web application [{}] appears to have started a thread named [{}] but has failed to stop it.'
    role: noise
    meaning: A thread leaked at shutdown; this does not affect normal operation.
