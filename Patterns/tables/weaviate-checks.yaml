# Checks of single settings of a Weaviate node: the findings compose/weaviate/ID. A check that calculates, or compares
# nodes or services, is code in Sources/Weaviate/WeaviateTriage/Compose.
#
# A row has an `id`, a `summary` for the list of checks, and `cases`. The first case that fits a node is reported:
#   variable   the variable that the case is about; of a list, the first one that fits, or all with `each: true`
#   when       a list of conditions that must all hold
#   unless     a list of conditions of which none may hold
#   severity   neutral, info, warning (the default) or error
#   title      what is wrong
#   proves     what follows from it
#   show       the variables whose lines are the evidence; without it, the case's variable
#   values     what causes can use as {NAME}
#   set        the suggested change, as VARIABLE: VALUE; null removes the variable
# Texts may hold {variable}, its {value}, that value as a {number}, the node's {release} and the number of {nodes}.
#
# Conditions:
#   value: [WORD, …]     the variable is one of these words, in any case; write them in lower case
#   number: [LOW, HIGH]  the variable is a number within these bounds
#   value: STATE         the variable is set, and: set (nothing more), on, off, ignored (by this release), loopback,
#                        ip-address, names-node (lists the node's name), on-volume
#   VARIABLE: STATE      the same for another variable
#   node: STATE          clustered (one of several nodes), login (has an authentication method), rbac,
#                        host-network, validates-addresses (the release does so at start)
#   module: NAME         ENABLE_MODULES names it
#   release: RANGE       the image's tag names a release in this range, such as '>=1.25 <1.30'

# Switches for tests and rescue work.
- id: one-node-recovery
  summary: 'One-node recovery is switched on: on a node of a cluster it rewrites the membership.'
  cases:
    - variable: &recovery [RAFT_FORCE_ONE_NODE_RECOVERY, RAFT_ENABLE_ONE_NODE_RECOVERY]
      when: [value: on, node: clustered]
      severity: error
      title: '{variable} is on'
      proves: &splits >-
        It makes the node the only member of its RAFT cluster; in a cluster of {nodes} it splits off and schema can be
        lost. It is for a genuine single node after a rename, for one start.
      set: {'{variable}': null}
    - variable: *recovery
      when: [value: on]
      severity: info
      title: '{variable} is on'
      proves: *splits
      set: {'{variable}': null}
- id: fast-failure-detection
  summary: Fast failure detection, a setting for tests, marks healthy nodes as failed.
  cases:
    - variable: [FAST_FAILURE_DETECTION, MEMBERLIST_FAST_FAILURE_DETECTION]
      when: [value: on]
      title: '{variable} is on'
      proves: One missed probe is enough to call a peer failed.
      set: {'{variable}': null}
- id: maintenance-left-on
  summary: A switch for maintenance is left on, so the node refuses or repeats work.
  cases:
    - variable: MAINTENANCE_NODES
      when: [value: names-node]
      title: MAINTENANCE_NODES names this node
      proves: &maintenance >-
        It is meant for one start or one repair; while it is set the node is not ready, refuses writes, or repeats the
        work at every start.
      values: {variable: '{variable}'}
      set: {MAINTENANCE_NODES: null}
    - variable: OPERATIONAL_MODE
      when: [value: set]
      unless: [value: [readwrite]]
      title: OPERATIONAL_MODE is {value}
      proves: *maintenance
      values: {variable: '{variable}'}
      set: {OPERATIONAL_MODE: null}
    - variable:
        - RECOUNT_PROPERTIES_AT_STARTUP
        - REINDEX_VECTOR_DIMENSIONS_AT_STARTUP
        - DISABLE_RECOVERY_ON_PANIC
        - FORCE_FULL_REPLICAS_SEARCH
      when: [value: on]
      title: '{variable} is on'
      proves: *maintenance
      values: {variable: '{variable}'}
      set: {'{variable}': null}
- id: log-level-hides
  summary: LOG_LEVEL hides what a diagnosis needs, or writes far more than a disk should take.
  cases:
    - variable: LOG_LEVEL
      when: [value: [error, fatal, panic]]
      severity: info
      title: LOG_LEVEL is {value}
      proves: Elections, joins and read-only shards are logged as info and warning, so they cannot be seen.
      set: {LOG_LEVEL: info}
    - variable: LOG_LEVEL
      when: [value: [trace]]
      severity: info
      title: LOG_LEVEL is {value}
      proves: Every request is logged.
      set: {LOG_LEVEL: info}

# The cluster.
- id: bootstrap-timeout-short
  summary: RAFT_BOOTSTRAP_TIMEOUT is shorter than the start of a cluster takes.
  cases:
    - variable: RAFT_BOOTSTRAP_TIMEOUT
      when: [number: [1, 29]]
      unless: [value: ignored]
      title: RAFT_BOOTSTRAP_TIMEOUT is {number} s
      proves: >-
        A node that finds no leader in that time exits; images that are still being pulled and volumes that are still
        being loaded take longer.
      set: {RAFT_BOOTSTRAP_TIMEOUT: null}
- id: async-replication-disabled
  summary: ASYNC_REPLICATION_DISABLED stops the repair of replicas on a cluster.
  cases:
    - variable: ASYNC_REPLICATION_DISABLED
      when: [value: on, node: clustered]
      unless: [value: ignored]
      title: ASYNC_REPLICATION_DISABLED is set
      proves: 'Replicas that missed writes stay different: the variable overrides the collection''s setting.'
      set: {ASYNC_REPLICATION_DISABLED: null}
- id: advertise-loopback
  summary: CLUSTER_ADVERTISE_ADDR leads every peer back to itself.
  cases:
    - variable: CLUSTER_ADVERTISE_ADDR
      when: [value: loopback, node: clustered]
      severity: error
      title: CLUSTER_ADVERTISE_ADDR is {value}
      proves: &loopback >-
        In a container that address is the container itself: peers that use it reach themselves, and nobody reaches
        this node.
      values: {address: '{value}'}
      set: {CLUSTER_ADVERTISE_ADDR: null}
- id: bind-loopback
  summary: CLUSTER_BIND_ADDR lets gossip listen inside the container only.
  cases:
    - variable: CLUSTER_BIND_ADDR
      when: [value: loopback, node: clustered]
      unless: [value: [0.0.0.0]]
      severity: error
      title: CLUSTER_BIND_ADDR is {value}
      proves: *loopback
      values: {address: '{value}'}
      set: {CLUSTER_BIND_ADDR: null}
- id: advertise-not-an-address
  summary: CLUSTER_ADVERTISE_ADDR or CLUSTER_BIND_ADDR is not an IP address.
  cases:
    - variable: [CLUSTER_ADVERTISE_ADDR, CLUSTER_BIND_ADDR]
      each: true
      when: [value: set, node: clustered, node: validates-addresses]
      unless: [value: ip-address, value: loopback]
      severity: error
      title: '{variable} is "{value}", which is not an IP address'
      proves: This release refuses to start with a name in place of an IP address.
      values: {address: '{value}'}
      set: {'{variable}': null}
- id: in-localhost
  summary: CLUSTER_IN_LOCALHOST is meant for several nodes on one address, never for containers.
  cases:
    - variable: CLUSTER_IN_LOCALHOST
      when: [value: on, node: clustered]
      unless: [node: host-network]
      title: CLUSTER_IN_LOCALHOST is set in a container
      proves: >-
        It makes the ports of RAFT_JOIN count and derives the RPC port from the RAFT port, which is only right for
        several nodes on one address.
      set: {CLUSTER_IN_LOCALHOST: null}

# Access.
- id: anonymous-access-stays-on
  summary: Anonymous access is switched off without another scheme, so it stays on.
  cases:
    - variable: AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED
      when: [value: off]
      unless: [node: login]
      title: Anonymous access is off and nothing else is on
      proves: With no scheme at all the server goes back to its default, which is anonymous access.
- id: rbac-with-anonymous
  summary: RBAC is on and anonymous access too, with which the release does not start.
  cases:
    # The releases are those of `usecases/config/config_handler.go`.
    - variable: &rbac [AUTHORIZATION_RBAC_ENABLED, AUTHORIZATION_ENABLE_RBAC]
      when: [value: on, AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED: on, node: login, release: '>=1.28.3']
      severity: error
      title: RBAC and anonymous access are both on
      proves: &nameless 'The server exits at startup: it cannot give roles to users without a name.'
      show: [AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED, '{variable}']
      set: {AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED: 'false'}
    # Without an authentication method, anonymous access cannot be switched off.
    - variable: *rbac
      when: [value: on, release: '>=1.28.3']
      unless: [node: login]
      severity: error
      title: RBAC and anonymous access are both on
      proves: *nameless
      show: [AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED, '{variable}']
- id: adminlist-and-rbac
  summary: Admin list and RBAC are both switched on.
  cases:
    - variable: *rbac
      when: [value: set, node: rbac, AUTHORIZATION_ADMINLIST_ENABLED: on]
      severity: error
      title: Admin list and RBAC are both on
      proves: The server refuses to start with both.
      show: [AUTHORIZATION_ADMINLIST_ENABLED, '{variable}']
- id: rbac-without-root
  summary: RBAC is switched on without a root user, so nobody may assign roles.
  cases:
    - variable: *rbac
      when: [value: set, node: rbac]
      unless:
        - AUTHORIZATION_ADMINLIST_ENABLED: on
        - AUTHORIZATION_RBAC_ROOT_USERS: set
        - AUTHORIZATION_RBAC_ROOT_GROUPS: set
        - AUTHORIZATION_ADMIN_USERS: set
      title: RBAC is on without AUTHORIZATION_RBAC_ROOT_USERS
      proves: Nobody has a role that may give roles, so nobody can be let in.

# Data and backups.
- id: data-path-unset
  summary: PERSISTENCE_DATA_PATH is unset on a release (before 1.24) that does not start without it.
  cases:
    - variable: PERSISTENCE_DATA_PATH
      when: [release: '<1.24']
      unless: [value: set]
      severity: error
      title: PERSISTENCE_DATA_PATH is not set
      proves: Release {release} exits at startup without it.
      set: {PERSISTENCE_DATA_PATH: /var/lib/weaviate}
- id: backup-filesystem-on-cluster
  summary: Backups to the file system are enabled on a cluster, where every node has its own.
  cases:
    - variable: ENABLE_MODULES
      when: [module: backup-filesystem, node: clustered]
      title: backup-filesystem is enabled on {nodes} nodes
      proves: 'Backups of a cluster need one place that all nodes reach: S3, GCS or Azure.'
- id: backup-path-not-on-volume
  summary: BACKUP_FILESYSTEM_PATH is relative or is not on a volume.
  cases:
    - variable: BACKUP_FILESYSTEM_PATH
      when: [value: set, module: backup-filesystem]
      unless: [value: on-volume]
      title: Backups go to {value}, which is not on a volume
      proves: They are lost with the container, when they are needed most.
      values: {path: '{value}'}
- id: default-vectorizer-ignored
  summary: From 1.40 on, DEFAULT_VECTORIZER_MODULE gives new collections no vectorizer.
  cases:
    - variable: DEFAULT_VECTORIZER_MODULE
      when: [value: ignored]
      unless: [value: [none]]
      title: Weaviate {release} ignores DEFAULT_VECTORIZER_MODULE
      proves: >-
        Existing collections keep their vectorizers. A new one gets none, unless the client names {value} in its
        definition.
