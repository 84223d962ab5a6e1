rules:
  - id: java/application-failed
    title: 'A Spring application failed to start'
    severity: error
    match:
      - 'APPLICATION FAILED TO START'
      - match: 'Application run failed'
        role: pointer
    also: [java/failure-described]
    source: 'the JDK and the named libraries'
    examples:
      match:
        - 'APPLICATION FAILED TO START'
        - '2026-01-05 10:00:00.000 ERROR 1 --- [main] o.s.boot.SpringApplication : Application run failed'
      no-match:
        - '2026-01-05 10:00:00.000  INFO 1 --- [main] o.s.b.w.embedded.tomcat.TomcatWebServer : Initialized with port 8080'

  # Spring describes only the failures that it knows; for the others, the exception has the step.
  - id: java/failure-described
    title: 'Spring has described why it failed to start'
    severity: error
    match:
      - 'APPLICATION FAILED TO START'
    check: Read the Description and Action below this line.
    also: [java/application-failed]
    source: 'the JDK and the named libraries'
    examples:
      match:
        - 'APPLICATION FAILED TO START'
      no-match:
        - '2026-01-05 10:00:00.000 ERROR 1 --- [main] o.s.boot.SpringApplication : Application run failed'

  - id: java/class-missing
    title: 'A class that the program needs is missing'
    severity: error
    match:
      - 'java.lang.NoClassDefFoundError: {module}'
      - match: 'java.lang.ClassNotFoundException: {module}'
        class: module-missing
      - 'No suitable driver found for'
    unless:
      - 'Could not find or load main class'
    also: [java/uncaught]
    source: 'the JDK and the named libraries'
    examples:
      match:
        - 'Exception in thread "main" java.lang.NoClassDefFoundError: org/slf4j/LoggerFactory'
        - 'java.lang.ClassNotFoundException: org.postgresql.Driver'
        - 'java.sql.SQLException: No suitable driver found for jdbc:postgresql://db/shop'
      no-match:
        - '2026-01-05 10:00:00.000  INFO 1 --- [main] o.s.b.w.embedded.tomcat.TomcatWebServer : Initialized with port 8080'

  - id: java/heap-exhausted
    title: 'Java ran out of memory'
    severity: error
    match:
      - match: 'java.lang.OutOfMemoryError: Java heap space'
        class: out-of-memory
      - match: 'java.lang.OutOfMemoryError: GC overhead limit exceeded'
        class: out-of-memory
      - 'java.lang.OutOfMemoryError: Metaspace'
      - 'java.lang.OutOfMemoryError: Direct buffer memory'
      - 'Terminating due to java.lang.OutOfMemoryError'
    proves: 'A limit of the JVM itself was reached.'
    proves-not: 'That the kernel killed anything.'
    also: [java/uncaught]
    source: 'the JDK and the named libraries'
    examples:
      match:
        - 'Exception in thread "main" java.lang.OutOfMemoryError: Java heap space'
        - 'java.lang.OutOfMemoryError: GC overhead limit exceeded'
        - 'java.lang.OutOfMemoryError: Metaspace'
        - 'java.lang.OutOfMemoryError: Direct buffer memory'
        - 'Terminating due to java.lang.OutOfMemoryError: Java heap space'
      no-match:
        - '2026-01-05 10:00:00.000  INFO 1 --- [main] o.s.b.w.embedded.tomcat.TomcatWebServer : Initialized with port 8080'

  - id: java/host-memory
    title: 'The Java runtime cannot allocate memory'
    severity: error
    match:
      - 'There is insufficient memory for the Java Runtime Environment to continue'
      - 'Could not reserve enough space for'
    source: 'the JDK and the named libraries'
    examples:
      match:
        - '# There is insufficient memory for the Java Runtime Environment to continue.'
        - 'Could not reserve enough space for 2097152KB object heap'
      no-match:
        - '2026-01-05 10:00:00.000  INFO 1 --- [main] o.s.b.w.embedded.tomcat.TomcatWebServer : Initialized with port 8080'

  - id: java/link-failure
    title: 'A Java client lost or could not open its database connection'
    severity: neutral
    match:
      - match: 'Communications link failure'
        class: connection-refused
    source: 'the JDK and the named libraries'
    examples:
      match:
        - 'com.mysql.cj.jdbc.exceptions.CommunicationsException: Communications link failure'
      no-match:
        - '2026-01-05 10:00:00.000  INFO 1 --- [main] o.s.b.w.embedded.tomcat.TomcatWebServer : Initialized with port 8080'

  - id: java/main-missing
    shows: missing-file
    title: 'Java does not find the jar file or its main class'
    severity: error
    match:
      - 'Unable to access jarfile {file:path}'
      - match: 'Could not find or load main class {file:word}'
        class: module-missing
      - 'no main manifest attribute'
    source: 'the JDK and the named libraries'
    examples:
      match:
        - 'Error: Unable to access jarfile /app/app.jar'
        - 'Error: Could not find or load main class com.shop.Main'
        - 'no main manifest attribute, in /app/app.jar'
      no-match:
        - '2026-01-05 10:00:00.000  INFO 1 --- [main] o.s.b.w.embedded.tomcat.TomcatWebServer : Initialized with port 8080'

  - id: java/no-thread
    title: 'Java cannot start another thread'
    severity: error
    match:
      - match: 'unable to create native thread'
        role: hint
        class: limit-reached
      - 'unable to create new native thread'
    source: 'the JDK and the named libraries'
    examples:
      match:
        - 'java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory or process/resource limits reached'
        - 'java.lang.OutOfMemoryError: unable to create new native thread'
      no-match:
        - '2026-01-05 10:00:00.000  INFO 1 --- [main] o.s.b.w.embedded.tomcat.TomcatWebServer : Initialized with port 8080'

  - id: java/placeholder-missing
    title: 'A setting that the program needs has no value'
    severity: error
    match:
      - 'Could not resolve placeholder ''{variable}'' in value'
    source: 'the JDK and the named libraries'
    examples:
      match:
        - 'java.lang.IllegalArgumentException: Could not resolve placeholder ''STRIPE_KEY'' in value "${STRIPE_KEY}"'
      no-match:
        - '2026-01-05 10:00:00.000  INFO 1 --- [main] o.s.b.w.embedded.tomcat.TomcatWebServer : Initialized with port 8080'

  - id: java/pool-exhausted
    title: 'A Java connection pool had no connection in time'
    severity: warning
    match:
      - 'Connection is not available, request timed out after'
    source: 'the JDK and the named libraries'
    examples:
      match:
        - 'java.sql.SQLTransientConnectionException: HikariPool-1 - Connection is not available, request timed out after 30000ms.'
      no-match:
        - '2026-01-05 10:00:00.000  INFO 1 --- [main] o.s.b.w.embedded.tomcat.TomcatWebServer : Initialized with port 8080'

  - id: java/started
    shows: ready
    title: 'A Spring application has started'
    severity: info
    match:
      - 'Started {name:word} in {seconds:float} seconds'
    ends: ['java/application-failed', 'app/refused', 'app/unresolved', 'app/unreachable']
    source: 'the JDK and the named libraries'
    examples:
      match:
        - '2026-01-05 10:00:00.000  INFO 1 --- [main] com.shop.Application : Started Application in 4.2 seconds (process running for 5.0)'
      no-match:
        - '2026-01-05 10:00:00.000  INFO 1 --- [main] o.s.b.w.embedded.tomcat.TomcatWebServer : Initialized with port 8080'

  - id: java/uncaught
    title: 'A Java thread failed with an exception'
    severity: neutral
    match:
      - 'Exception in thread "{thread}" {exception}'
    source: 'the JDK and the named libraries'
    examples:
      match:
        - 'Exception in thread "main" java.lang.IllegalStateException: not configured'
      no-match:
        - '2026-01-05 10:00:00.000  INFO 1 --- [main] o.s.b.w.embedded.tomcat.TomcatWebServer : Initialized with port 8080'

  - id: java/wrong-class-version
    title: 'The program was compiled for a newer Java'
    severity: error
    match:
      - 'has been compiled by a more recent version of the Java Runtime'
    fix: Run it on the Java version that it was compiled for, or compile it for the version of the image.
    source: 'the JDK and the named libraries'
    examples:
      match:
        - 'java.lang.UnsupportedClassVersionError: com/shop/Main has been compiled by a more recent version of the Java Runtime (class file version 65.0)'
      no-match:
        - '2026-01-05 10:00:00.000  INFO 1 --- [main] o.s.b.w.embedded.tomcat.TomcatWebServer : Initialized with port 8080'
