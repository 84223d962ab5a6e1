product: k3s
images: [rancher/k3s, ghcr.io/k3s-io/k3s]
data:
  - {path: /var/lib/rancher/k3s}
rules:
  - match: 'k3s is up and running'
    role: ready
  - class: kernel-setting
    match:
      - 'failed to find cpu cgroup'
      - 'failed to find memory cgroup'
    object: cgroup
    meaning: The container does not see the cgroups that it needs.
    fix: 'On a rootless engine, delegate the cgroup controller that the line names on the host. Otherwise check that the host has it and that the service has privileged: true, which gives the container control of the host.'
    source: k3s-io/k3s#8971
  - match: 'bootstrap data already found and encrypted with different token'
    class: cluster-membership
    object: K3S_TOKEN
    meaning: The data was made with another token.
    fix: Set K3S_TOKEN back to the first value; it is in server/token on the volume.
    source: k3s-io/k3s pkg/cluster
  - match: 'Failed to get system container stats for'
    role: noise
    meaning: It works.
