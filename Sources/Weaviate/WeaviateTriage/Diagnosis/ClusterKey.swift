import StackModel
import Diagnosis

/// Finds the API key with the most rights in the settings of a Weaviate node.
package enum ClusterKey {
  private static let enabledValues: Set<String> = ["true", "on", "enabled", "1"]
  private static let keysSetting = "AUTHENTICATION_APIKEY_ALLOWED_KEYS"

  /// Where the key of the first node that uses keys is set; nil if no node does.
  static func key(of nodes: [ClusterNode], _ stack: Deployment) -> APIKey? {
    for node in nodes {
      let settings = stack[node.service]?.environment ?? [:]
      guard let index = index({ settings[$0] }) else { continue }
      return APIKey(
        variable: ClusterShell.variable, service: node.service, setting: keysSetting,
        position: index + 1)
    }
    return nil
  }

  /// The key itself; nil if keys are off, or it cannot be sent in a header.
  package static func value(_ setting: (String) -> String?) -> String? {
    let keys = list(setting(keysSetting))
    guard let index = index(setting), keys.indices.contains(index), !keys[index].isEmpty,
      keys[index].utf8.allSatisfy({ (0x20..<0x7f).contains($0) })
    else { return nil }
    return String(keys[index])
  }

  /// The index of the key of an administrator, else of a reader, else 0; nil if keys are off.
  ///
  /// The server pairs keys and users by position. A single user owns all keys.
  private static func index(_ setting: (String) -> String?) -> Int? {
    guard enabledValues.contains(setting("AUTHENTICATION_APIKEY_ENABLED")?.lowercased() ?? "")
    else { return nil }
    let users = list(setting("AUTHENTICATION_APIKEY_USERS"))
    let roles = ["RBAC_ROOT_USERS", "ADMIN_USERS", "ADMINLIST_USERS", "ADMINLIST_READONLY_USERS"]
    let holders = roles.flatMap { list(setting("AUTHORIZATION_\($0)")) }
    return holders.lazy.compactMap(users.firstIndex(of:)).first ?? 0
  }

  private static func list(_ text: String?) -> [Substring] {
    text?.split(separator: ",", omittingEmptySubsequences: false) ?? []
  }
}
