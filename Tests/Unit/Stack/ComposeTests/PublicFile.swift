import Foundation
import TestSupport

/// A compose file of a public repository.
struct PublicFile: Decodable {
  var id: String
  var text: String

  /// All of them; empty without `../shared`.
  static func all() throws -> [PublicFile] {
    guard let shared = Repository.shared, Repository.hasSuite("compose-files.jsonl") else {
      return []
    }
    let lines = try String(
      contentsOf: shared.appending(path: "suites/compose-files.jsonl"), encoding: .utf8)
    return try lines.split(separator: "\n").map {
      try JSONDecoder().decode(PublicFile.self, from: Data($0.utf8))
    }
  }
}
