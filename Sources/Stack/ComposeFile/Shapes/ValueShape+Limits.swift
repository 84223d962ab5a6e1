extension ValueShape {
  static let limits: [String: ValueShape] = [
    "blkio_config": blockIO, "cap_add": texts, "cap_drop": texts,
    "cgroup": word(["host", "private"]), "cgroup_parent": text, "cpu_count": whole,
    "cpu_percent": number, "cpu_period": whole, "cpu_quota": whole, "cpu_rt_period": whole,
    "cpu_rt_runtime": whole, "cpu_shares": whole, "cpus": number, "cpuset": text,
    "deploy": either([null, deploy]), "device_cgroup_rules": texts,
    "gpus": either([word(["all"]), list(map(anything))]), "group_add": list(number), "ipc": text,
    "mem_limit": number, "mem_reservation": number, "mem_swappiness": number,
    "memswap_limit": number, "oom_kill_disable": flag, "oom_score_adj": number,
    "pid": either([null, text]), "pids_limit": number, "privileged": flag, "read_only": flag,
    "security_opt": texts, "shm_size": number, "sysctls": assignments, "ulimits": ulimits,
    "userns_mode": text, "uts": text,
  ]

  private static let blockIO = keys([
    "device_read_bps": deviceRates, "device_read_iops": deviceRates,
    "device_write_bps": deviceRates, "device_write_iops": deviceRates, "weight": whole,
    "weight_device": list(keys(["path": text, "weight": whole])),
  ])

  private static let deviceRates = list(keys(["path": text, "rate": number]))

  static let ulimits = map(
    either([number, keys(["soft": number, "hard": number], needed: ["soft", "hard"])]))

  private static let deploy = keys([
    "endpoint_mode": text, "labels": assignments, "mode": text,
    "placement": keys([
      "constraints": texts, "max_replicas_per_node": number,
      "preferences": list(keys(["spread": text])),
    ]),
    "replicas": number,
    "resources": keys([
      "limits": keys(["cpus": number, "memory": text, "pids": number]),
      "reservations": keys([
        "cpus": number, "devices": list(map(anything)), "generic_resources": list(map(anything)),
        "memory": text,
      ]),
    ]),
    "restart_policy": keys([
      "condition": text, "delay": duration, "max_attempts": whole, "window": duration,
    ]),
    "rollback_config": rollout, "update_config": rollout,
  ])

  private static let rollout = keys([
    "delay": duration, "failure_action": text, "max_failure_ratio": number, "monitor": duration,
    "order": word(["start-first", "stop-first"]), "parallelism": whole,
  ])
}
