import Basics
import BuiltInPatterns
import ComposeFile
package import Docker
import StackModel
import YAML

/// A container that stores data, with the calls of the engine that back it up.
package struct DataStore {
  /// The calls and the script of a backup that logtriage makes itself; `backups.yaml` describes each.
  package struct Procedure {
    package let survey: [String]
    package let dump: [String]
    package let accounts: [String]
    package let count: [String]
    package let client: [String]
    package let restore: String
  }

  package let service: String
  package let container: String
  package let isDatabase: Bool
  package let backupEnding: String
  /// The short call with which a user makes a backup; nil if none is known.
  package let manualDump: [String]?
  /// Nil unless logtriage knows how to restore such a store.
  package let procedure: Procedure?

  /// The time after which no further table is counted, and the most that one table may take.
  package static let countingSeconds: Int = 10

  private static let rows = BuiltInPatterns.table("backups")

  /// Nil for a container that is not known to store data.
  package init?(_ container: ContainerInspection) {
    let product = Product(image: container.image, atLeast: .repackaged)
    let row = Self.rows.first { row in
      let variables = row["variables"]?.texts ?? []
      return row["kind"]?.text == product?.kind
        || variables.contains { name in container.variable(name) != nil }
    }
    guard row != nil || product?.dataPath != nil, !container.isOneOff else { return nil }
    func call(_ key: String, options: [String] = [], settings: String? = nil) -> [String]? {
      guard let script = row?[key]?.text else { return nil }
      let whole = [settings, row?["login"]?.text, script].compactMap(\.self).joined(separator: " ")
      return ["exec"] + options + [container.name, "sh", "-c", whole]
    }
    service = container.service
    self.container = container.name
    isDatabase = row != nil || product?.isDatabase == true
    backupEnding = row?["extension"]?.text ?? "backup"
    manualDump = call("manual")
    if let survey = call("survey"), let dump = call("dump"), let accounts = call("accounts"),
      let count = call("count", settings: "seconds=\(Self.countingSeconds);"),
      let client = call("client", options: ["-i"]), let restore = row?["restore"]?.text
    {
      procedure = Procedure(
        survey: survey, dump: dump, accounts: accounts, count: count, client: client,
        restore: restore)
    } else {
      procedure = nil
    }
  }
}
