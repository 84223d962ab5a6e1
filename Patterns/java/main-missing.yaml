title: 'Java does not find the jar file or its main class'
severity: error
match:
  - 'Unable to access jarfile {file:path}'
  - 'Could not find or load main class {file:word}'
  - 'no main manifest attribute'
source: 'the JDK and the named libraries'
examples:
  match:
    - 'Error: Unable to access jarfile /app/app.jar'
    - 'Error: Could not find or load main class com.shop.Main'
    - 'no main manifest attribute, in /app/app.jar'
  no-match:
    - '2026-01-05 10:00:00.000  INFO 1 --- [main] o.s.b.w.embedded.tomcat.TomcatWebServer : Initialized with port 8080'
