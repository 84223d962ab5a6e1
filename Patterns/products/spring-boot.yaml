product: spring-boot
title: Spring Boot
images: [eclipse-temurin, openjdk]
rules:
  - role: ready
    match:
      - 'Started {} in {} seconds (process running for {})'
      - "Tomcat started on port {} (http) with context path '{}'"
  - match: "Failed to configure a DataSource: 'url' attribute is not specified and no embedded datasource could be configured."
    class: setting-missing
    any-program: true
    object: SPRING_DATASOURCE_URL
    meaning: The application did not receive a database URL.
    fix: Set SPRING_DATASOURCE_URL, or check SPRING_PROFILES_ACTIVE.
    source: spring-projects/spring-boot module/spring-boot-jdbc/src/main/java/org/springframework/boot/jdbc/autoconfigure/DataSourceBeanCreationFailureAnalyzer.java @c329ffa25dc
  - match: 'Web server failed to start. Port {port} was already in use.'
    class: port-taken
    any-program: true
    object: '{port}'
    meaning: Port {port} is already in use.
    fix: Set SERVER_PORT or stop the other process.
    source: spring-projects/spring-boot module/spring-boot-web-server/src/main/java/org/springframework/boot/web/server/PortInUseFailureAnalyzer.java @c329ffa25dc
  - match: 'The Tomcat connector configured to listen on port {port} failed to start.'
    class: port-taken
    object: '{port}'
    meaning: The port is in use or its TLS settings are wrong.
    fix: Free the port; check server.ssl.
    source: spring-projects/spring-boot module/spring-boot-tomcat/src/main/java/org/springframework/boot/tomcat/ConnectorStartFailureAnalyzer.java @c329ffa25dc
  - match: 'Config data {reference} does not exist'
    class: file-missing
    object: '{reference}'
    meaning: An imported configuration file or folder is missing.
    fix: 'Mount it, or add the optional: prefix to its location.'
    source: spring-projects/spring-boot core/spring-boot/src/main/java/org/springframework/boot/context/config/ConfigDataNotFoundFailureAnalyzer.java @c329ffa25dc
    examples:
      match:
        - |
          spring-boot-1  | Config data resource 'file [/config/application.yml]' via location 'file:/config/application.yml' does not exist
          spring-boot-1 exited with code 1
  - match: 'Binding to target {target} failed:'
    class: setting-invalid
    meaning: A property has a value of the wrong type; the next lines name it.
    fix: Correct the property that the next lines name.
    source: spring-projects/spring-boot core/spring-boot/src/main/java/org/springframework/boot/diagnostics/analyzer/UnboundConfigurationPropertyFailureAnalyzer.java @c329ffa25dc
  - match: '{component} required {bean} that could not be found.'
    class: program-bug
    object: '{bean}'
    meaning: A required bean is missing, often because a profile or property disables it.
    fix: 'Check that the missing bean is in a scanned package, and that the profile or property that enables it is set in the container.'
    source: spring-projects/spring-boot core/spring-boot-autoconfigure/src/main/java/org/springframework/boot/autoconfigure/diagnostics/analyzer/NoSuchBeanDefinitionFailureAnalyzer.java @c329ffa25dc
    examples:
      match:
        - 'Parameter 0 of constructor in shop.Orders required a bean of type ''shop.Mailer'' that could not be found.'
  - match: 'The dependencies of some of the beans in the application context form a cycle:'
    class: program-bug
    meaning: Two beans depend on each other.
    fix: Correct the code; spring.main.allow-circular-references=true as a stopgap.
    source: spring-projects/spring-boot core/spring-boot/src/main/java/org/springframework/boot/diagnostics/analyzer/BeanCurrentlyInCreationFailureAnalyzer.java @c329ffa25dc
  - match: 'org.postgresql.util.PSQLException: Connection to {host}:{port} refused.'
    class: connection-refused
    object: '{host}:{port}'
    meaning: The database is not listening at that address.
    fix: Use the database's service name, and wait until the database is ready.
    source: pgjdbc/pgjdbc pgjdbc/src/main/java/org/postgresql/core/v3/ConnectionFactoryImpl.java @3a699d57d
    examples:
      match:
        - |
          spring-boot-1  | org.postgresql.util.PSQLException: Connection to localhost:5432 refused.
          spring-boot-1 exited with code 1
  - match: 'Unable to access jarfile {path}'
    class: file-missing
    object: '{path}'
    meaning: The JAR file is not in the image at that path.
    fix: Correct the COPY line and the command in the Dockerfile.
    source: openjdk/jdk
  - match: 'has been compiled by a more recent version of the Java Runtime'
    class: protocol-mismatch
    object: java
    meaning: The program needs a newer Java than the one in the image.
    fix: Use a base image with the Java version that built it.
    source: seen in public reports
  - match: 'No active profile set, falling back to {} default profile:'
    role: noise
    meaning: Only a notice, unless you expect a profile.
  - match: 'An illegal reflective access operation has occurred'
    role: noise
    any-program: true
    meaning: A hint for the developer.
  - match: 'Sharing is only supported for boot loader classes'
    role: noise
    any-program: true
    meaning: Normal with a Java agent.
  - match: 'SLF4J: Failed to load class'
    role: noise
    meaning: The only effect is that log lines are missing.
