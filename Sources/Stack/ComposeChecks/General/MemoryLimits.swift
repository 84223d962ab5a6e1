import ComposeFile
import Findings
import StackModel

/// Compares container memory limits with the heap sizes and needs of their programs.
extension StackChecks {
  var memoryLimits: [Finding] { eachService(large, low, redis, order, small) }

  private func large(_ service: ComposeService) -> Finding? {
    guard let limit = service.memoryLimit, limit.value > 0, let heap = service.heapLimit,
      heap.bytes >= limit.value
    else { return nil }
    return CheckRule("compose/heap-above-memory-limit").finding(
      .warning, service,
      "\(heap.name) allows \(RuntimeSize.text(heap.bytes)), the container \(RuntimeSize.text(limit.value))",
      at: [heap.evidence, limit.evidence],
      values: ["heap": ["\(heap.bytes)"], "limit": ["\(limit.value)"]])
  }

  private func small(_ service: ComposeService) -> Finding? {
    guard let heap = service.heapLimit, heap.bytes < 128 << 20, heap.isRuntime else { return nil }
    return CheckRule("compose/heap-small").finding(
      .info, service, "\(heap.name) is \(RuntimeSize.text(heap.bytes))",
      at: [heap.evidence], values: ["heap": ["\(heap.bytes)"]])
  }

  private func low(_ service: ComposeService) -> Finding? {
    guard let limit = service.memoryLimit, limit.value > 0,
      let kind = WeaviateNode(service) != nil ? "weaviate" : service.product?.kind,
      let floor = Product.all.first(where: { $0.kind == kind })?.idleMebibytes,
      limit.value < floor << 20
    else { return nil }
    return CheckRule("compose/memory-limit-low").finding(
      .warning, service, "The memory limit is \(RuntimeSize.text(limit.value))",
      proves:
        "\(service.product?.title ?? kind) takes about \(floor) MiB before it holds any data.",
      at: [limit.evidence], values: ["limit": ["\(limit.value)"]])
  }

  private func redis(_ service: ComposeService) -> Finding? {
    guard service.product?.kind == "redis", let limit = service.memoryLimit, limit.value > 0,
      service.option("--maxmemory") == nil, !service.mountsConfiguration
    else { return nil }
    return CheckRule("compose/redis-limit-without-maxmemory").finding(
      .warning, service,
      "Redis may grow without a limit of its own in \(RuntimeSize.text(limit.value))",
      at: [limit.evidence], values: ["limit": ["\(limit.value)"]])
  }

  private func order(_ service: ComposeService) -> Finding? {
    guard let limit = service.memoryLimit, limit.value > 0 else { return nil }
    let reserved = service.memoryReservation.flatMap { $0.value > limit.value ? $0 : nil }
    let swap = service.memorySwapLimit.flatMap { 0 < $0.value && $0.value < limit.value ? $0 : nil }
    guard let wrong = reserved ?? swap else { return nil }
    return CheckRule("compose/memory-limits-disagree").finding(
      .error, service,
      "\(reserved == nil ? "memory with swap" : "reserved memory") (\(RuntimeSize.text(wrong.value))) "
        + "does not fit the limit (\(RuntimeSize.text(limit.value)))",
      at: [wrong.evidence, limit.evidence])
  }
}

extension Sourced<Int> {
  fileprivate var evidence: Evidence { origin.evidence(text: "memory: \(RuntimeSize.text(value))") }
}
