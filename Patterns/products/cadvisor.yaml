product: cadvisor
images: [gcr.io/cadvisor/cadvisor, google/cadvisor, ghcr.io/google/cadvisor, zcube/cadvisor]
ready:
  - 'Starting cAdvisor version'
harmless:
  - says: 'Failed to create existing container'
    why: A container ended while it was looked at; also printed for cgroups of the system.
