import ComposeFile
import Findings

extension ComposeProject {
  /// The changes, with a higher `memswap_limit` wherever a new memory limit would exceed it.
  ///
  /// The engine refuses a limit of memory and swap that is below that of memory. The amount of swap
  /// stays as it was.
  func keepingSwap(_ changes: [SettingChange]) -> [SettingChange] {
    changes.flatMap { change -> [SettingChange] in
      guard ["mem_limit", "deploy.resources.limits.memory"].contains(change.path),
        let wanted = change.value.flatMap(ByteSize.bytes), wanted < 1 << 60,
        let service = self[service: change.service], let total = service.memorySwapLimit?.value,
        (1..<max(1, wanted)).contains(total)
      else { return [change] }
      let swap = total - min(total, max(0, service.memoryLimit?.value ?? total))
      let value = swap == 0 ? change.value : "\(((wanted + swap - 1) >> 20) + 1)m"
      return [change, SettingChange(service: change.service, path: "memswap_limit", value: value)]
    }
  }
}
