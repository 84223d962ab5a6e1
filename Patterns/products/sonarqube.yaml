product: sonarqube
images: [sonarqube]
repository: https://github.com/SonarSource/docker-sonarqube
data:
  - {path: /opt/sonarqube/data}
  - {path: /opt/sonarqube/extensions}
  - {path: /opt/sonarqube/logs}
rules:
  - match: 'SonarQube is operational'
    role: ready
  - match: 'max virtual memory areas vm.max_map_count [{value}] is too low, increase to at least [{needed}]'
    class: kernel-setting
    object: vm.max_map_count
    meaning: The host kernel's limit on memory maps per process is too low.
    fix: 'Run on the machine: `sudo sysctl -w vm.max_map_count=262144`, and write vm.max_map_count=262144 into /etc/sysctl.conf so that it stays after a restart.'
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea871751ee
  - match: 'max file descriptors [{value}] for elasticsearch process is too low, increase to at least [{needed}]'
    class: kernel-setting
    object: ulimits.nofile
    meaning: Too few open files are allowed.
    fix: Set ulimits nofile to 131072 in the compose file.
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea871751ee
  - match: 'max number of threads [{value}] for user [{user}] is too low, increase to at least [{needed}]'
    class: kernel-setting
    object: ulimits.nproc
    meaning: The container's thread limit is too low.
    fix: 'Set ulimits: nproc: 8192 for the service.'
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea871751ee
  - match: 'system call filters failed to install;'
    class: kernel-setting
    object: seccomp
    meaning: The container's seccomp profile forbids the filter.
    fix: Use Docker's default seccomp profile.
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea871751ee
  - match: 'Database was upgraded to a more recent version of SonarQube'
    class: data-version
    meaning: The image is older than the database.
    fix: Use the newer image again.
    source: seen in public reports
  - match: 'Current version is too old. Please upgrade to'
    class: data-version
    meaning: The database is older than the last long-term version.
    fix: Back up the database. Start that long-term version first, then the new one.
    source: seen in public reports
    examples:
      match:
        - |
          sonarqube-1  | Current version is too old. Please upgrade to Long Term Active version firstly.
          sonarqube-1 exited with code 1
  - match: 'Waiting for Elasticsearch to be up and running'
    role: noise
    meaning: Normal.
  - match: 'Embedded database should be used for evaluation purposes only'
    role: noise
    meaning: Fine for a test; use PostgreSQL later.
