import BuiltInPatterns
import Matching
import YAML

/// The reason why the engine or compose could not start a container, classified by its error text.
package enum StartFailure: String, Sendable {
  case portTaken = "start-port-taken"
  case mountNotDirectory = "start-mount-not-directory"
  case mountNotShared = "start-mount-not-shared"
  case mountPrivate = "start-mount-private"
  case mountStale = "start-mount-stale"
  case bindSourceMissing = "start-bind-source-missing"
  case commandMissing = "start-command-missing"
  case entrypointMissing = "start-entrypoint-missing"
  case notExecutable = "start-not-executable"
  case execFormat = "start-exec-format"
  case networkMissing = "start-network-missing"
  case volumeMissing = "start-volume-missing"
  case imageMissing = "start-image-missing"
  case platformMissing = "start-platform-missing"
  case noSpace = "start-no-space"
  case userUnknown = "start-user-unknown"
  case nameTaken = "start-name-taken"
  case environmentFileMissing = "start-env-file-missing"
  case dependencyUnhealthy = "start-dependency-unhealthy"
  case dependencyFailed = "start-dependency-failed"
  case hookFailed = "start-hook-failed"
  case secretUnset = "start-secret-unset"
  case other = "start-failed"

  /// The id of its finding.
  package var id: String { "container/" + rawValue }

  /// Classifies an error of the engine (20.10 to 28) or of compose (v1 and v2):
  /// `Bind for 0.0.0.0:80 failed: port is already allocated`.
  package init(_ text: String) {
    let row = Self.rows.first { row in row.match.contains { $0.captures(in: text) != nil } }
    self = row.flatMap { StartFailure(rawValue: $0.id) } ?? .other
  }

  private static let rows: [(id: String, title: String, match: [Template])] =
    BuiltInPatterns.table("start-failures").map { row in
      let match = (row["match"]?.texts ?? []).compactMap { try? Template($0) }
      return (row["id"]?.text ?? "", row["title"]?.text ?? "", match)
    }

  /// The title of its finding.
  var title: String { Self.rows.first { $0.id == rawValue }?.title ?? rawValue }

  /// The values of its finding: the host port that is taken.
  package func values(in text: String) -> [String: [String]] {
    guard self == .portTaken else { return [:] }
    // `0.0.0.0:80`, `[::]:80:`, or `0.0.0.0:80:172.18.0.2:8080/tcp`, whose first port is the host's.
    let ports = text.split(separator: " ").flatMap { word in
      (word.split(separator: "]").last ?? word)
        .split(separator: ":", omittingEmptySubsequences: false).dropFirst()
        .compactMap { UInt16($0.prefix { $0 != "/" }) }
    }
    // Podman's pasta writes `Failed to bind port 80 (`, or `TCP port */80:`.
    let named = text.split(separator: " port ").dropFirst().compactMap { rest in
      rest.prefix { $0 != " " }.split { !$0.isNumber }.last.flatMap { UInt16($0) }
    }
    return (ports + named).first.map { ["port": ["\($0)"]] } ?? [:]
  }
}
