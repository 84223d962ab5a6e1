title: vm.max_map_count is nearly used up
explanation: >-
  Each segment of each loaded shard takes a memory mapping, so many collections or active tenants
  reach the kernel's limit. It is a setting of the host, not of the container.
class: kernel-setting
applies-to: weaviate
evidence:
  - {finding: weaviate/memory/mappings-exhausted, decisive: true}
requires:
  - weaviate/memory/mappings-exhausted
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/memory/*
remedy:
  title: Raise vm.max_map_count on the host
  steps:
    - do: >-
        Set vm.max_map_count to 8388608 with sysctl on the Docker host, and in /etc/sysctl.d to keep
        it
    - do: Restart Weaviate, which reads the limit at startup
source: see the sources of its signatures and checks
