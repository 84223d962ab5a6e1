product: opensearch
images: [opensearchproject/opensearch, bitnami/opensearch, public.ecr.aws/opensearchproject/opensearch]
image-names: [opensearch]
repository: https://github.com/opensearch-project/OpenSearch
data:
  - {path: /usr/share/opensearch/data, uid: 1000, store: true}
rules:
  - role: ready
    match:
      - '[o.o.n.Node{}] [{}] started'
      - "Node '{}' initialized"
      - 'Cluster health status changed from [{}] to [GREEN]'
      - 'Cluster health status changed from [{}] to [YELLOW]'
  - match: 'No custom admin password found. Please provide a password via the environment variable OPENSEARCH_INITIAL_ADMIN_PASSWORD.'
    class: setting-missing
    object: OPENSEARCH_INITIAL_ADMIN_PASSWORD
    meaning: From 2.12 on the demo setup requires a password for admin before the first start.
    fix: Set OPENSEARCH_INITIAL_ADMIN_PASSWORD to a strong password.
    versions: ">=2.12"
    source: opensearch-project/security src/main/java/org/opensearch/security/tools/democonfig/SecuritySettingsConfigurer.java @bb55e64d
  - match: 'failed validation: "{}". Please re-try with a minimum'
    class: setting-invalid
    object: OPENSEARCH_INITIAL_ADMIN_PASSWORD
    meaning: The password is too weak.
    fix: Choose a longer, less common one; quote it if it has a dollar sign ($$ in a compose file).
    source: opensearch-project/security src/main/java/org/opensearch/security/tools/democonfig/SecuritySettingsConfigurer.java @bb55e64d
  - match: 'max virtual memory areas vm.max_map_count [{}] is too low, increase to at least [262144]'
    class: kernel-setting
    object: vm.max_map_count
    meaning: The host kernel's limit on memory maps per process is too low.
    fix: 'Run on the machine: `sudo sysctl -w vm.max_map_count=262144`, and write vm.max_map_count=262144 into /etc/sysctl.conf so that it stays after a restart.'
    source: fork of elastic/elasticsearch BootstrapChecks.java @04ea8717
  - match: 'Likely root cause: java.nio.file.AccessDeniedException: {path}'
    class: path-not-permitted
    object: '{path}'
    meaning: The server may not read or write this path.
    fix: Make the container's user the owner of /usr/share/opensearch/data.
    source: seen in public reports; opensearch-project/opensearch-build docker/release/dockerfiles/opensearch.al2023.dockerfile @4372bf71
    examples:
      match:
        - |
          opensearch-1  | Likely root cause: java.nio.file.AccessDeniedException: /usr/share/opensearch/data
          opensearch-1 exited with code 1
  - match: 'memory locking requested for opensearch process but memory is not locked'
    class: kernel-setting
    object: memlock
    meaning: bootstrap.memory_lock=true needs a privilege that the container lacks.
    fix: 'Add ulimits: memlock: -1, or drop the setting.'
    source: fork of elastic/elasticsearch BootstrapChecks.java @04ea8717 (product name changed)
  - match: 'failed to obtain node locks, tried [[{path}]]'
    class: path-not-permitted
    object: '{path}'
    meaning: The data folder is not writable for uid 1000 or a second node uses it.
    fix: Let only one node use the folder, and give /usr/share/opensearch/data to the user that the container runs as.
    source: blacktop/docker-elastic-stack#11 (same text of the common ancestor); opensearch-project/opensearch-build docker/release/dockerfiles/opensearch.al2023.dockerfile @4372bf71
  - match: 'OpenSearch cannot run as root. Please start your container as another user.'
    class: start-command-broken
    object: 'user:'
    meaning: 'The service has user: root.'
    fix: Run the service as user 1000, and make that user the owner of the data folder.
    source: opensearch-project/opensearch-build docker/release/config/opensearch/opensearch-docker-entrypoint-1.x.sh @4372bf71
    examples:
      match:
        - |
          opensearch-1  | OpenSearch cannot run as root. Please start your container as another user.
          opensearch-1 exited with code 1
  - match: 'OpenSearch Security not initialized.'
    class: database-not-prepared
    object: .opendistro_security
    meaning: The index with users and roles is not there yet, or the cluster has no master.
    fix: Wait for the first start to finish. If it persists, check that the cluster has formed and that the right data volume is mounted.
    source: opensearch-project/security src/main/java/org/opensearch/security/auth/BackendRegistry.java @bb55e64d
  - match: 'Empty file path for {setting}'
    class: tls
    meaning: A certificate setting of the security plugin has no value.
    fix: Give all certificate paths, relative to the config folder.
    source: opensearch-project/security src/main/java/org/opensearch/security/ssl/DefaultSecurityKeyStore.java @bb55e64d
  - match: 'No SSL configuration found'
    class: tls
    object: plugins.security.ssl
    meaning: The security plugin is on but has no certificates, as DISABLE_INSTALL_DEMO_CONFIG=true was set without custom ones.
    fix: Mount certificates and name them in opensearch.yml.
    source: opensearch-project/security src/main/java/org/opensearch/security/ssl/SslSettingsManager.java @bb55e64d
  - match: 'Is a directory: {path} Expected a file for {setting}'
    class: file-missing
    meaning: A certificate that was missing on the host was mounted, so Docker made a folder in its place.
    fix: If Docker made an empty folder of that name on the host, put the file in its place and recreate the container.
    source: opensearch-project/security src/main/java/org/opensearch/security/ssl/DefaultSecurityKeyStore.java @bb55e64d
  - match: 'Authentication finally failed for {user} from'
    class: wrong-credentials
    object: '{user}'
    meaning: Wrong user or password at the HTTP port.
    fix: Use the initial admin password; it only applies on the first start with an empty volume.
    source: opensearch-project/security src/main/java/org/opensearch/security/auth/BackendRegistry.java @bb55e64d
  - match: 'because "anyController" is null'
    class: program-bug
    object: cgroup
    meaning: The Java in this image cannot read the memory limits of a newer kernel, and stops.
    fix: Use a newer release of the same major version.
    source: seen in public reports
  - match: 'cluster-manager not discovered yet'
    class: cluster-membership
    object: discovery.seed_hosts
    meaning: The node cannot find enough other nodes to elect a leader.
    fix: For one node set discovery.type=single-node; for more, give all the same cluster.name and discovery.seed_hosts.
    source: seen in public reports
  - match: 'OpenSearch Security Plugin does not exist, disable by default'
    role: noise
    meaning: A minimal image without the plugin.
  - match: 'seems to be already configured for Security. Quit.'
    role: noise
    meaning: The demo certificates are already there.
