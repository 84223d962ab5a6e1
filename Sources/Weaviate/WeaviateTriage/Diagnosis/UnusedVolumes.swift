import Basics
import JSON
package import Weaviate

/// The volumes of a project that no container uses; one may hold the data of a node that has left.
package enum UnusedVolumes {
  private static let maxNames = 100

  package static func record(_ names: [String], service: String) -> SavedResponse {
    let list: JSONValue = .array(names.sorted().prefix(maxNames).map(JSONValue.string))
    return SavedResponse(
      .unusedVolumes, text: JSONValue.object(["volumes": list]).line, service: service,
      source: "volume")
  }

  /// Nil if the engine was not asked.
  static func names(in records: [SavedResponse]) -> [String]? {
    records.first { $0.request == .unusedVolumes }.map { record in
      (JSONValue(record.body)?["volumes"]?.elements ?? []).compactMap(\.string)
    }
  }

  /// Where the data of the nodes that have left can be.
  static func sentence(on names: [String]?) -> String {
    guard let names else {
      return "Its data should still be in its volume; `docker volume ls` lists the volumes."
    }
    guard !names.isEmpty else {
      return "The project has no unused volume. Look for its data in a folder of the host, an "
        + "external volume, a stopped container or a backup."
    }
    return "Its data may be in the unused \(names.count == 1 ? "volume" : "volumes") "
      + "\(names.listed(max: 5))."
  }
}
