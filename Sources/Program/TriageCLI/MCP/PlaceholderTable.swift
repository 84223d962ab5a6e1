import Essentials
import Basics
import Platform
import Redaction

/// The placeholders that all calls of one server share, so that each means one value.
///
/// Calls are processes that run side by side. An entry is a symbolic link in the server's folder,
/// since only one of them can make it. It is named by a digest whose salt is in no file.
struct PlaceholderTable: Sendable {
  static let saltVariable = "LOGTRIAGE_MCP_SALT"

  /// With a closing slash.
  let folder: String
  let salt: String

  /// The placeholder that a secret has, or else the first free one from a number on.
  func name(of secret: [UInt8], _ kind: SecretKind, from first: Int) -> String {
    let entry = "\(folder)value-\(FNV.hash(Array(salt.utf8) + secret + salt.utf8))"
    var number = first
    while FileSystem.target(ofLink: entry) == nil {
      let name = "<\(kind.rawValue)-\(number)>"
      number += 1
      if link(folder + name, to: "taken") {
        guard link(entry, to: name) else { break }
      } else if FileSystem.target(ofLink: folder + name) == nil {
        break
      }
    }
    // Where the folder cannot be written, a number would promise too much.
    return FileSystem.target(ofLink: entry) ?? "<\(kind.rawValue)>"
  }

  private func link(_ path: String, to text: String) -> Bool {
    (try? FileManager.default.createSymbolicLink(atPath: path, withDestinationPath: text)) != nil
  }
}
