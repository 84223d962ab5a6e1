package import Basics
import Platform

/// The file that maps the pseudonyms of a redacted report to their values.
package enum RedactionMap {
  /// Writes pseudonyms and what they stand for as a JSON object with sorted keys.
  ///
  /// The file is created with mode 0600 and must not exist: a file that somebody else prepared, or
  /// a link, is never written through. What cannot be written whole is removed.
  package static func write(_ originals: [String: String], to path: String) throws(PlainError) {
    guard let json = originals.prettyJSON else { throw PlainError("the map cannot be encoded") }
    do {
      try FileSystem.createPrivateFile(path, Array(json.utf8))
    } catch {
      throw PlainError(error.isExisting ? "it exists already; name a new file" : error.reason)
    }
  }
}
