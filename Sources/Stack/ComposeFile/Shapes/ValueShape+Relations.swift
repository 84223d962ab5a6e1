extension ValueShape {
  static let relations: [String: ValueShape] = [
    "depends_on": either([texts, map(dependency)]),
    "develop": either([null, keys(["watch": list(watched)])]),
    "extends": either([text, keys(["file": text, "service": text], needed: ["service"])]),
    "healthcheck": keys([
      "disable": flag, "interval": text, "retries": number, "start_interval": text,
      "start_period": text, "test": textOrTexts, "timeout": text,
    ]),
    "models": either([
      texts, map(either([null, keys(["endpoint_var": text, "model_var": text])])),
    ]),
    "post_start": list(hook), "pre_start": list(startHook), "pre_stop": list(hook),
  ]

  private static let dependency = keys(
    [
      "condition": word([
        "service_started", "service_healthy", "service_completed_successfully",
      ]),
      "required": form(.flag), "restart": form(.flag),
    ], needed: ["condition"])

  private static let watched = keys(
    [
      "action": word(["rebuild", "restart", "sync", "sync+exec", "sync+restart"]), "exec": hook,
      "ignore": textOrTexts, "include": textOrTexts, "initial_sync": form(.flag), "path": text,
      "target": text,
    ], needed: ["path", "action"])

  private static let hookKeys: [String: ValueShape] = [
    "command": command, "environment": assignments, "privileged": flag, "user": text,
    "working_dir": text,
  ]

  private static let hook = keys(hookKeys, needed: ["command"])
  /// A container of its own before the service's, from its image or another.
  private static let startHook = keys(
    hookKeys.merging(["image": text, "per_replica": flag]) { $1 })

  static let build = keys([
    "additional_contexts": assignments, "args": assignments, "cache_from": texts,
    "cache_to": texts, "context": text, "dockerfile": text, "dockerfile_inline": text,
    "entitlements": texts, "extra_hosts": either([map(textOrTexts), texts]), "isolation": text,
    "labels": assignments, "network": text, "no_cache": flag, "no_cache_filter": textOrTexts,
    "platforms": texts, "privileged": flag, "provenance": flag, "pull": flag, "sbom": flag,
    "secrets": grants, "shm_size": number, "ssh": assignments, "tags": texts, "target": text,
    "ulimits": ulimits,
  ])
}
