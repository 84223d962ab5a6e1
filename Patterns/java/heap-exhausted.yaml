title: 'Java ran out of memory'
severity: error
match:
  - 'java.lang.OutOfMemoryError: Java heap space'
  - 'java.lang.OutOfMemoryError: GC overhead limit exceeded'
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
