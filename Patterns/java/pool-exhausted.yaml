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
