import Basics
import BuiltInPatterns
import ComposeFile
package import Docker
package import StackModel
import YAML

/// A known server that stores data, with the calls of the engine that `backups.yaml` has for it.
package struct DataStore {
  package let service: String
  package let kind: String
  /// Whether any code of the stack may use it.
  package let isDatabase: Bool
  /// Where its image and settings say that it keeps its data.
  package let dataPath: String?
  package let survey: [String]?
  /// Finds out whether a stop would kill the server.
  package let stopSurvey: [String]?
  package let count: [String]?
  package let manualDump: [String]?
  package let readyScript: String?
  package let flushScript: String?
  /// Why its files do not survive a power cut, where that holds for every such server.
  package let stopReason: String?
  /// The environment that these calls need; unlike an argument, it shows in no list of processes.
  package let variables: [String: String]

  /// The time after which no further table is counted, and the most that one table may take.
  package static let countingSeconds: Int = 10

  private static let rows = BuiltInPatterns.table("backups")
  private static let commandVariable = "LOGTRIAGE_COMMAND"

  /// Whether a product keeps what its clients cannot compute again.
  package static func holdsData(_ product: Product) -> Bool {
    !product.isStateless
      && !rows.contains { row in row["kind"]?.text == product.kind && row["cache"]?.text == "true" }
  }

  /// Nil for a container that is not known to store data.
  package init?(_ container: ContainerInspection) {
    let product = Product(image: container.ownImage, atLeast: .repackaged)
    let row = Self.rows.first { row in
      let variables = row["variables"]?.texts ?? []
      return row["kind"]?.text == product?.kind
        || variables.contains { name in container.variable(name) != nil }
    }
    guard let kind = row?["kind"]?.text ?? product?.kind, !container.isOneOff,
      product?.isStateless != true
    else { return nil }
    func script(_ key: String, of row: YAMLNode?, settings: String? = nil) -> String? {
      guard let body = row?[key]?.text else { return nil }
      return [settings, row?["login"]?.text, body].compactMap(\.self).joined(separator: " ")
    }
    func call(_ key: String, of row: YAMLNode?, options: [String] = [], settings: String? = nil)
      -> [String]?
    {
      script(key, of: row, settings: settings).map { whole in
        ["exec"] + options + [container.name, "sh", "-c", whole]
      }
    }
    (service, self.kind) = (container.service, kind)
    isDatabase = row?["database"]?.text == "true" || product?.isDatabase == true
    dataPath = DataLocation(nil, container)?.path
    survey = call("survey", of: row, options: ["-e", Self.commandVariable])
    stopSurvey = call("survey", of: Self.rows.first { row in row["kind"]?.text == "any" })
    count = call("count", of: row, settings: "seconds=\(Self.countingSeconds);")
    manualDump = call("manual", of: row)
    readyScript = row?["ready"]?.text
    (flushScript, stopReason) = (script("flush", of: row), row?["stop"]?.text)
    let words = (container.entrypoint + container.command).flatMap { word in
      word.contains("--") ? ShellWords.split(word) : [word]
    }
    variables = [Self.commandVariable: words.joined(separator: "\n")]
  }
}
