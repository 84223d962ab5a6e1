product: k3s
images: [rancher/k3s, ghcr.io/k3s-io/k3s]
repository: https://github.com/k3s-io/k3s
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
    fix: >-
      Enable the cgroup controller from the error on the host, or delegate it if Docker is rootless. Decide whether to
      set privileged: true, which k3s needs in a container: that gives it control of the host.
    source: k3s-io/k3s#8971
    examples:
      match:
        - |
          k3s-1  | level=fatal msg="failed to find cpu cgroup (v2)"
          k3s-1 exited with code 1
  - match: 'bootstrap data already found and encrypted with different token'
    class: cluster-membership
    object: K3S_TOKEN
    meaning: The data was created with a different token.
    fix: Set K3S_TOKEN back to the first value; it is in server/token on the volume.
    source: k3s-io/k3s pkg/cluster
  - match: 'Failed to get system container stats for'
    role: noise
    meaning: The service still works.
