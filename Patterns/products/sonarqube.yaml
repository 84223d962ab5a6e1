product: sonarqube
images: [sonarqube]
ready:
  - 'SonarQube is operational'
refuses:
  - says: 'max virtual memory areas vm.max_map_count [{value}] is too low, increase to at least [{needed}]'
    class: kernel-setting
    object: vm.max_map_count
    means: The kernel of the machine allows a process too few memory maps.
    fix: 'Run on the machine: `sudo sysctl -w vm.max_map_count=262144`, and write vm.max_map_count=262144 into /etc/sysctl.conf so that it stays after a restart.'
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea871751ee
  - says: 'max file descriptors [{value}] for elasticsearch process is too low, increase to at least [{needed}]'
    class: kernel-setting
    object: ulimits.nofile
    means: Too few open files are allowed.
    fix: Set ulimits nofile to 131072 in the compose file.
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea871751ee
  - says: 'max number of threads [{value}] for user [{user}] is too low, increase to at least [{needed}]'
    class: kernel-setting
    object: ulimits.nproc
    means: The container may start too few threads.
    fix: 'Set ulimits: nproc: 8192 for the service.'
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea871751ee
  - says: 'system call filters failed to install;'
    class: kernel-setting
    object: seccomp
    means: The container's seccomp profile forbids the filter.
    fix: Use Docker's default seccomp profile.
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea871751ee
  - says: 'Database was upgraded to a more recent version of SonarQube'
    class: data-version
    means: The image is older than the database.
    fix: Use the newer image again.
    source: seen in public reports
  - says: 'Current version is too old. Please upgrade to'
    class: data-version
    means: The database is older than the last long-term version.
    fix: Start that long-term version first, then the new one.
    source: seen in public reports
harmless:
  - says: 'Waiting for Elasticsearch to be up and running'
    why: Normal.
  - says: 'Embedded database should be used for evaluation purposes only'
    why: Fine for a test; use PostgreSQL later.
data:
  - {path: /opt/sonarqube/data}
  - {path: /opt/sonarqube/extensions}
  - {path: /opt/sonarqube/logs}
