extension ServiceDecoder {
  mutating func decodeLimits(_ node: ComposeNode, _ service: inout ComposeService) {
    let deploy = node["deploy"]
    let limits = deploy?[path: ["resources", "limits"]]
    let reservations = deploy?[path: ["resources", "reservations"]]

    let deployMemory = limits.flatMap { size($0, "memory") }
    service.memoryLimit = size(node, "mem_limit") ?? deployMemory
    service.memoryReservation =
      size(node, "mem_reservation") ?? reservations.flatMap { size($0, "memory") }
    service.memorySwapLimit = size(node, "memswap_limit")
    service.cpuLimit =
      parsed(node, "cpus", as: "number of cores") { Double($0) }
      ?? limits.flatMap { parsed($0, "cpus", as: "number of cores") { Double($0) } }
    service.processLimit = number(node, "pids_limit") ?? limits.flatMap { number($0, "pids") }
    service.sharedMemory = size(node, "shm_size")
    service.replicas = deploy.flatMap { number($0, "replicas") } ?? number(node, "scale")
    for entry in node["ulimits"]?.entries ?? [] {
      if let ulimit = ulimit(entry) {
        service.ulimits.append(ulimit)
      } else if let text = entry.value.text {
        warn(
          entry.value, "ulimits.\(entry.key.prefix(60)): \"\(text.prefix(60))\" is no number",
          .wrongValue)
      }
    }
  }

  private func ulimit(_ entry: ComposeNode.Entry) -> Ulimit? {
    let both = entry.value.text.flatMap { Int($0) }
    guard let soft = both ?? entry.value["soft"]?.text.flatMap({ Int($0) }),
      both ?? entry.value["hard"]?.text.flatMap({ Int($0) }) != nil
    else { return nil }
    return Ulimit(name: entry.key, soft: soft, origin: entry.value.origin)
  }
}
