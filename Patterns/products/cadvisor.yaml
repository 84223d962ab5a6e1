product: cadvisor
images: [gcr.io/cadvisor/cadvisor, google/cadvisor, ghcr.io/google/cadvisor, zcube/cadvisor]
repository: https://github.com/google/cadvisor
rules:
  - match: 'Starting cAdvisor version'
    role: ready
  - match: 'Failed to create existing container'
    role: noise
    meaning: A container exited while it was being inspected; this is also logged for system cgroups.
