extension ValueShape {
  /// One entry of `services`.
  static let service = keys(serviceKeys)

  package static let serviceKeys: [String: ValueShape] = process.merging(network) { $1 }
    .merging(storage) { $1 }.merging(limits) { $1 }.merging(relations) { $1 }

  private static let process: [String: ValueShape] = [
    "annotations": assignments, "attach": flag, "build": either([text, build]),
    "command": command, "container_name": form(.containerName),
    "credential_spec": keys(
      ["config": text, "file": text, "registry": text]),
    "domainname": text, "entrypoint": command, "env_file": either([text, list(environmentFile)]),
    "environment": assignments, "hostname": text, "image": text, "init": flag, "isolation": text,
    "label_file": textOrTexts, "labels": assignments,
    "logging": keys(["driver": text, "options": map(scalar([.number, .null]))]),
    "platform": text, "profiles": texts,
    "provider": keys(
      ["type": text, "options": map(anything)], needed: ["type"]),
    "pull_policy": text, "pull_refresh_after": text, "restart": text, "runtime": text,
    "scale": number, "stdin_open": flag, "stop_grace_period": text, "stop_signal": text,
    "tty": flag, "use_api_socket": flag, "user": text, "working_dir": text,
  ]

  private static let environmentFile = either([
    text, keys(["path": text, "format": text, "required": flag], needed: ["path"]),
  ])

  private static let network: [String: ValueShape] = [
    "dns": textOrTexts, "dns_opt": texts, "dns_search": textOrTexts,
    "expose": list(number), "external_links": texts, "extra_hosts": hosts, "links": texts,
    "mac_address": text, "network_mode": text, "networks": either([texts, map(attachment)]),
    "ports": list(either([number, port])),
  ]

  private static let hosts = either([map(textOrTexts), texts])

  private static let attachment = either([
    null,
    keys([
      "aliases": texts, "driver_opts": map(number), "gw_priority": whole, "interface_name": text,
      "ipv4_address": text, "ipv6_address": text, "link_local_ips": texts, "mac_address": text,
      "priority": whole,
    ]),
  ])

  private static let port = keys(
    [
      "app_protocol": text, "host_ip": text, "mode": text, "name": text, "protocol": text,
      "published": number, "target": whole,
    ], needed: ["target"])

  private static let storage: [String: ValueShape] = [
    "configs": grants,
    "devices": list(
      either([
        text, keys(["source": text, "target": text, "permissions": text], needed: ["source"]),
      ])),
    "secrets": grants, "storage_opt": map(anything), "tmpfs": textOrTexts,
    "volume_driver": text, "volumes": list(either([text, mount])), "volumes_from": texts,
  ]

  static let grants = list(
    either([
      text, keys(["source": text, "target": text, "uid": text, "gid": text, "mode": number]),
    ]))

  private static let mount = keys(
    [
      "bind": keys([
        "create_host_path": flag, "propagation": text,
        "recursive": word(["disabled", "enabled", "readonly", "writable"]),
        "selinux": word(["z", "Z"]),
      ]),
      "consistency": text, "image": keys(["subpath": text]), "read_only": flag, "source": text,
      "target": text, "tmpfs": keys(["mode": number, "size": form(.size)]),
      "type": word(["bind", "volume", "tmpfs", "cluster", "npipe", "image"]),
      "volume": keys(["labels": assignments, "nocopy": flag, "subpath": text]),
    ], needed: ["type", "target"])
}
