import ComposeFile
import Findings
import Redaction
import StackModel
import YAML

/// One entry of `when` or `unless` in `weaviate-checks.yaml`.
struct SettingCondition: Sendable {
  /// Takes the setting that the check is about (nil if it is unset), its node and its cluster.
  let holds: @Sendable (WeaviateSetting?, WeaviateNode, WeaviateCluster) -> Bool

  init(_ item: YAMLNode) throws(TableError) {
    guard item.entries.count == 1, let key = item.entries[0].key.text else {
      throw TableError(line: item.line, message: "a condition has one key")
    }
    let value = item.entries[0].value
    switch key {
    case "release":
      let range = try value.parsed { VersionRange($0) }
      holds = { _, node, _ in node.runs(range) }
    case "module":
      let module = try value.parsed { $0 }
      holds = { _, node, _ in node.enabledModules.contains(module) }
    case "node":
      let state = try value.parsed { NodeState(rawValue: $0) }
      holds = { _, node, cluster in state.holds(node, cluster) }
    case "value" where !value.items.isEmpty:
      let words = value.texts
      holds = { setting, _, _ in setting.map { words.contains($0.text.lowercased()) } ?? false }
    case "number":
      let bounds = value.texts.compactMap { Int($0) }
      guard bounds.count == 2 else { throw TableError(line: value.line, message: "no two numbers") }
      holds = { setting, _, _ in
        setting.flatMap { Int($0.text) }.map { bounds[0] <= $0 && $0 <= bounds[1] } ?? false
      }
    case "value", key.uppercased():
      let state = try value.parsed { ValueState(rawValue: $0) }
      holds = { own, node, _ in
        (key == "value" ? own : node.setting(key)).map { state.holds($0, node) } ?? false
      }
    default: throw TableError(line: value.line, message: "unknown key \(key)")
    }
  }
}

/// What a condition can say about a node.
private enum NodeState: String {
  case clustered, login, rbac
  case hostNetwork = "host-network"
  case validatesAddresses = "validates-addresses"

  func holds(_ node: WeaviateNode, _ cluster: WeaviateCluster) -> Bool {
    switch self {
    case .clustered: cluster.isMultiNode
    case .login: node.hasLogin
    case .rbac: node.hasRoles
    case .hostNetwork: if case .host? = node.service.networkMode?.value { true } else { false }
    case .validatesAddresses: node.has(.validatedAddresses) == true
    }
  }
}

/// What a condition can say about a variable that is set.
private enum ValueState: String {
  case set, on, off, ignored, loopback
  case ipAddress = "ip-address"
  case namesNode = "names-node"
  case onVolume = "on-volume"

  func holds(_ setting: WeaviateSetting, _ node: WeaviateNode) -> Bool {
    switch self {
    case .set: true
    case .on: setting.isTrue
    case .off: !setting.isTrue
    case .ignored: node.ignores(setting.variable)
    case .loopback: Endpoint(host: setting.text).isLoopback
    case .ipAddress: Self.isAddress(setting.text) || Placeholder.isAddress(setting.text)
    case .namesNode: node.hostname.map(setting.list.contains) ?? false
    case .onVolume: setting.text.hasPrefix("/") && node.service.mount(holding: setting.text) != nil
    }
  }

  /// Whether a text is an IP address (`10.5.0.2`) and not a host name.
  private static func isAddress(_ text: String) -> Bool {
    if text.contains(":") { return text.allSatisfy { $0.isHexDigit || ":.".contains($0) } }
    let parts = text.split(separator: ".", omittingEmptySubsequences: false)
    return parts.count == 4 && parts.allSatisfy { UInt8($0) != nil }
  }
}
