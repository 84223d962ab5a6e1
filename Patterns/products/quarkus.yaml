product: quarkus
title: Quarkus
images: [quay.io/quarkus/quarkus-micro-image, registry.access.redhat.com/ubi9/openjdk-21]
rules:
  - match: '(powered by Quarkus {}) started in'
    role: ready
  - match: 'Port {port} seems to be in use by another process.'
    class: port-taken
    object: '{port}'
    meaning: Port {port} is already in use.
    fix: Set QUARKUS_HTTP_PORT or stop the other process.
    source: quarkusio/quarkus core/runtime/src/main/java/io/quarkus/runtime/ApplicationLifecycleManager.java @01c11a03b5fb
  - match: 'One or more of the following ports: {ports} seem to be in use by another process.'
    class: port-taken
    object: '{ports}'
    meaning: One of the ports is in use.
    fix: Free them or change them.
    source: quarkusio/quarkus core/runtime/src/main/java/io/quarkus/runtime/ApplicationLifecycleManager.java @01c11a03b5fb
  - match: "Unable to find a JDBC driver corresponding to the database kind '{kind}'"
    class: module-missing
    object: '{kind}'
    meaning: The extension for that database is not in the build.
    fix: Add the quarkus-jdbc extension and build again.
    source: seen in public reports
  - match: "Datasource '{name}' was deactivated automatically because its URL is not set"
    class: setting-missing
    object: '{name}'
    meaning: No database address is given.
    fix: Set QUARKUS_DATASOURCE_JDBC_URL.
    source: seen in public reports
