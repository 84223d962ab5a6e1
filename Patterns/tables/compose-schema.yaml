# The keys of a compose file and what their values look like, after schema/compose-spec.json of compose-spec/compose-go.
#
# Each row gives a name to a shape. A shape is:
#   NAME                   that of an earlier row, or one of `ValueShape.basic`
#   [SHAPE, …]             any of these
#   {list: SHAPE}          a list
#   {map: SHAPE}           keys that the author chooses
#   {keys: {KEY: SHAPE}}   keys that Compose knows; `needed` lists those that must be there
#   {word: [WORD, …]}      one of these words
- texts: {list: text}
- text-or-texts: [text, texts]
# `NAME: value` or `- NAME=value`.
- assignments: [{map: scalar}, texts]
- command: [nothing, text, texts]
# `true`, or the name in a map as version 3 files have it.
- external: [flag, {keys: {name: text}}]
- config:
    keys:
      content: text
      environment: text
      external: external
      file: text
      labels: assignments
      name: text
      template_driver: text
- include: {keys: {env_file: text-or-texts, path: text-or-texts, project_directory: text}}
- model: {keys: {context_size: number, model: text, name: text, runtime_flags: texts}, needed: [model]}
- subnet: {keys: {aux_addresses: {map: text}, gateway: text, ip_range: text, subnet: text}}
- network:
    keys:
      attachable: flag
      driver: text
      driver_opts: {map: number}
      enable_ipv4: flag
      enable_ipv6: flag
      external: external
      internal: flag
      ipam: {keys: {config: {list: subnet}, driver: text, options: {map: text}}}
      labels: assignments
      name: text
- secret:
    keys:
      driver: text
      driver_opts: {map: number}
      environment: text
      external: external
      file: text
      labels: assignments
      name: text
      template_driver: text
- grants: {list: [text, {keys: {source: text, target: text, uid: text, gid: text, mode: number}}]}
- ulimits: {map: [number, {keys: {soft: number, hard: number}, needed: [soft, hard]}]}
- build:
    keys:
      additional_contexts: assignments
      args: assignments
      cache_from: texts
      cache_to: texts
      context: text
      dockerfile: text
      dockerfile_inline: text
      entitlements: texts
      extra_hosts: [{map: text-or-texts}, texts]
      isolation: text
      labels: assignments
      network: text
      no_cache: flag
      no_cache_filter: text-or-texts
      platforms: texts
      privileged: flag
      provenance: flag
      pull: flag
      sbom: flag
      secrets: grants
      shm_size: number
      ssh: assignments
      tags: texts
      target: text
      ulimits: ulimits
- environment-file: [text, {keys: {path: text, format: text, required: flag}, needed: [path]}]
- hosts: [{map: text-or-texts}, texts]
- attachment:
    - nothing
    - keys:
        aliases: texts
        driver_opts: {map: number}
        gw_priority: whole
        interface_name: text
        ipv4_address: text
        ipv6_address: text
        link_local_ips: texts
        mac_address: text
        priority: whole
- port:
    keys:
      app_protocol: text
      host_ip: text
      mode: text
      name: text
      protocol: text
      published: number
      target: whole
    needed: [target]
- mount:
    keys:
      bind:
        keys:
          create_host_path: flag
          propagation: text
          recursive: {word: [disabled, enabled, readonly, writable]}
          selinux: {word: [z, Z]}
      consistency: text
      image: {keys: {subpath: text}}
      read_only: flag
      source: text
      target: text
      tmpfs: {keys: {mode: number, size: size}}
      type: {word: [bind, volume, tmpfs, cluster, npipe, image]}
      volume: {keys: {labels: assignments, nocopy: flag, subpath: text}}
    needed: [type, target]
- device-rates: {list: {keys: {path: text, rate: number}}}
- block-io:
    keys:
      device_read_bps: device-rates
      device_read_iops: device-rates
      device_write_bps: device-rates
      device_write_iops: device-rates
      weight: whole
      weight_device: {list: {keys: {path: text, weight: whole}}}
- rollout:
    keys:
      delay: duration
      failure_action: text
      max_failure_ratio: number
      monitor: duration
      order: {word: [start-first, stop-first]}
      parallelism: whole
- deploy:
    keys:
      endpoint_mode: text
      labels: assignments
      mode: text
      placement:
        keys: {constraints: texts, max_replicas_per_node: number, preferences: {list: {keys: {spread: text}}}}
      replicas: number
      resources:
        keys:
          limits: {keys: {cpus: number, memory: text, pids: number}}
          reservations:
            keys:
              cpus: number
              devices: {list: {map: anything}}
              generic_resources: {list: {map: anything}}
              memory: text
      restart_policy: {keys: {condition: text, delay: duration, max_attempts: whole, window: duration}}
      rollback_config: rollout
      update_config: rollout
- dependency:
    keys:
      condition: {word: [service_started, service_healthy, service_completed_successfully]}
      required: true-or-false
      restart: true-or-false
    needed: [condition]
- hook:
    keys: {command: command, environment: assignments, privileged: flag, user: text, working_dir: text}
    needed: [command]
- watched:
    keys:
      action: {word: [rebuild, restart, sync, sync+exec, sync+restart]}
      exec: hook
      ignore: text-or-texts
      include: text-or-texts
      initial_sync: true-or-false
      path: text
      target: text
    needed: [path, action]
# A container of its own before the service's, from its image or another.
- start-hook:
    keys:
      command: command
      environment: assignments
      image: text
      per_replica: flag
      privileged: flag
      user: text
      working_dir: text
# One entry of `services`.
- service:
    keys:
      annotations: assignments
      attach: flag
      blkio_config: block-io
      build: [text, build]
      cap_add: texts
      cap_drop: texts
      cgroup: {word: [host, private]}
      cgroup_parent: text
      command: command
      configs: grants
      container_name: container-name
      cpu_count: whole
      cpu_percent: number
      cpu_period: whole
      cpu_quota: whole
      cpu_rt_period: whole
      cpu_rt_runtime: whole
      cpu_shares: whole
      cpus: number
      cpuset: text
      credential_spec: {keys: {config: text, file: text, registry: text}}
      depends_on: [texts, {map: dependency}]
      deploy: [nothing, deploy]
      develop: [nothing, {keys: {watch: {list: watched}}}]
      device_cgroup_rules: texts
      devices: {list: [text, {keys: {source: text, target: text, permissions: text}, needed: [source]}]}
      dns: text-or-texts
      dns_opt: texts
      dns_search: text-or-texts
      domainname: text
      entrypoint: command
      env_file: [text, {list: environment-file}]
      environment: assignments
      expose: {list: number}
      extends: [text, {keys: {file: text, service: text}, needed: [service]}]
      external_links: texts
      extra_hosts: hosts
      gpus: [{word: [all]}, {list: {map: anything}}]
      group_add: {list: number}
      healthcheck:
        keys:
          disable: flag
          interval: text
          retries: number
          start_interval: text
          start_period: text
          test: text-or-texts
          timeout: text
      hostname: text
      image: text
      init: flag
      ipc: text
      isolation: text
      label_file: text-or-texts
      labels: assignments
      links: texts
      logging: {keys: {driver: text, options: {map: number-or-nothing}}}
      mac_address: text
      mem_limit: number
      mem_reservation: number
      mem_swappiness: number
      memswap_limit: number
      models: [texts, {map: [nothing, {keys: {endpoint_var: text, model_var: text}}]}]
      network_mode: text
      networks: [texts, {map: attachment}]
      oom_kill_disable: flag
      oom_score_adj: number
      pid: [nothing, text]
      pids_limit: number
      platform: text
      ports: {list: [number, port]}
      post_start: {list: hook}
      pre_start: {list: start-hook}
      pre_stop: {list: hook}
      privileged: flag
      profiles: texts
      provider: {keys: {type: text, options: {map: anything}}, needed: [type]}
      pull_policy: text
      pull_refresh_after: text
      read_only: flag
      restart: text
      runtime: text
      scale: number
      secrets: grants
      security_opt: texts
      shm_size: number
      stdin_open: flag
      stop_grace_period: text
      stop_signal: text
      storage_opt: {map: anything}
      sysctls: assignments
      tmpfs: text-or-texts
      tty: flag
      ulimits: ulimits
      use_api_socket: flag
      user: text
      userns_mode: text
      uts: text
      volume_driver: text
      volumes: {list: [text, mount]}
      volumes_from: texts
      working_dir: text
- volume: {keys: {driver: text, driver_opts: {map: number}, external: external, labels: assignments, name: text}}
# A whole compose file.
- file:
    keys:
      configs: {map: config}
      include: {list: [text, include]}
      models: {map: model}
      name: text
      networks: {map: [nothing, network]}
      secrets: {map: secret}
      services: {map: service}
      version: text
      volumes: {map: [nothing, volume]}
