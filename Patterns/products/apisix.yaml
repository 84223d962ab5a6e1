product: apisix
images: [apache/apisix, bitnami/apisix]
repository: https://github.com/apache/apisix
rules:
  - match: 'all etcd nodes are unavailable'
    class: connection-refused
    object: deployment.etcd.host
    meaning: No etcd answers at the configured addresses.
    fix: 'Start etcd first (depends_on with a health check) and use its service name in deployment: etcd: host:.'
    source: apache/apisix apisix/cli/etcd.lua @f519a0f0
  - match: "request etcd endpoint '{url}' error, {cause}"
    class: connection-refused
    object: '{url}'
    meaning: etcd does not answer at this address.
    fix: Use the service name of etcd and port 2379, not 127.0.0.1.
    source: apache/apisix apisix/cli/etcd.lua @f519a0f0
  - match: 'failed to fetch data from etcd: {cause}'
    class: connection-refused
    object: deployment.etcd.host
    meaning: The connection to etcd was lost while it ran.
    fix: Check that etcd is up; routes that are loaded keep working.
    source: apache/apisix apisix/core/config_etcd.lua @f519a0f0
  - match: 'failed to read local yaml config of apisix: {cause}'
    class: setting-invalid
    object: config.yaml
    meaning: The mounted configuration is not there or cannot be parsed.
    fix: Correct the line that it names; indent with spaces.
    source: apache/apisix apisix/cli/ops.lua @f519a0f0
  - match: 'ERROR: missing valid Admin API token.'
    class: setting-missing
    object: deployment.admin.admin_key
    meaning: The Admin API is on but has no key.
    fix: 'Set deployment: admin: admin_key: in config.yaml.'
    source: apache/apisix apisix/cli/ops.lua @f519a0f0
  - match: 'etcd cluster version {version} is less than the required version'
    class: protocol-mismatch
    object: etcd
    meaning: The etcd is too old for this APISIX.
    fix: Upgrade etcd, after a snapshot of its data.
    source: apache/apisix apisix/cli/etcd.lua @f519a0f0
  - match: 'gRPC gateway is not enabled in etcd cluster'
    class: setting-missing
    object: ETCD_ENABLE_GRPC_GATEWAY
    meaning: etcd does not offer its HTTP interface.
    fix: Set ETCD_ENABLE_GRPC_GATEWAY=true at the etcd service.
    source: apache/apisix apisix/cli/etcd.lua @f519a0f0
  - match: "APISIX_STAND_ALONE is set to 'true' but config_provider is"
    class: setting-invalid
    object: config_provider
    meaning: The variable and the mounted configuration contradict each other.
    fix: 'Set deployment: role: data_plane and role_data_plane: config_provider: yaml, or remove APISIX_STAND_ALONE.'
    source: apache/apisix apisix/cli/ops.lua @f519a0f0
  - match: 'the etcd cluster needs at least 50% and above healthy nodes'
    class: cluster-membership
    object: etcd
    meaning: Too many of the listed etcd nodes are down.
    fix: Start them, or list only those that exist.
    source: apache/apisix apisix/cli/etcd.lua @f519a0f0
  - match: 'Warning! Admin key is bypassed!'
    role: noise
    meaning: The Admin API works without a key; keep its port closed to others.
