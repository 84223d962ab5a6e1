product: cadvisor
images: [gcr.io/cadvisor/cadvisor, google/cadvisor, ghcr.io/google/cadvisor, zcube/cadvisor]
rules:
  - match: 'Starting cAdvisor version'
    role: ready
  - match: 'Failed to create existing container'
    role: noise
    meaning: A container ended while it was looked at; also printed for cgroups of the system.
