import BuiltInPatterns
import YAML

/// The curl call, and the shell functions of `weaviate-shell.yaml`, that steps can use.
enum ClusterShell {
  /// The variable that this program and the steps take the key of the API from.
  static let variable = "WEAVIATE_API_KEY"

  static func texts(wantsKey: Bool) -> [String: String] {
    var texts = [
      "weaviate.curl": wantsKey ? #"curl -H "Authorization: Bearer $\#(variable)""# : "curl"
    ]
    for row in BuiltInPatterns.table("weaviate-shell") {
      texts["define:\(row["name"]?.text ?? "")"] = row["text"]?.text
    }
    return texts
  }
}
