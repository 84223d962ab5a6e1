extension ValueShape {
  /// A whole compose file.
  static let file = keys([
    "configs": map(config), "include": list(either([text, include])), "models": map(model),
    "name": text, "networks": map(either([null, network])), "secrets": map(secret),
    "services": map(service), "version": text, "volumes": map(either([null, volume])),
  ])

  private static let include = keys([
    "env_file": textOrTexts, "path": textOrTexts, "project_directory": text,
  ])

  /// `true`, or the name in a map as version 3 files have it.
  private static let external = either([flag, keys(["name": text])])

  private static let network = keys([
    "attachable": flag, "driver": text, "driver_opts": map(number), "enable_ipv4": flag,
    "enable_ipv6": flag, "external": external, "internal": flag,
    "ipam": keys(["config": list(subnet), "driver": text, "options": map(text)]),
    "labels": assignments, "name": text,
  ])

  private static let subnet = keys([
    "aux_addresses": map(text), "gateway": text, "ip_range": text, "subnet": text,
  ])

  private static let volume = keys([
    "driver": text, "driver_opts": map(number), "external": external, "labels": assignments,
    "name": text,
  ])

  private static let secret = keys([
    "driver": text, "driver_opts": map(number), "environment": text, "external": external,
    "file": text, "labels": assignments, "name": text, "template_driver": text,
  ])

  private static let config = keys([
    "content": text, "environment": text, "external": external, "file": text,
    "labels": assignments, "name": text, "template_driver": text,
  ])

  private static let model = keys(
    ["context_size": number, "model": text, "name": text, "runtime_flags": texts],
    needed: ["model"])
}
