import Platform

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// The file that keeps the way back from the pseudonyms of a redacted report.
package enum RedactionMap {
  /// Why the file is not there.
  package struct Refusal: Error {
    package var reason: String
  }

  /// Writes pseudonyms and what they stand for as a JSON object with sorted keys.
  ///
  /// The file is created with mode 0600 and must not exist: a file that somebody else prepared, or
  /// a link, is never written through. What cannot be written whole is removed.
  package static func write(_ originals: [String: String], to path: String) throws(Refusal) {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    guard var bytes = (try? encoder.encode(originals)).map(Array.init) else {
      throw Refusal(reason: "the map cannot be encoded")
    }
    bytes.append(UInt8(ascii: "\n"))
    do {
      try FileSystem.createPrivateFile(path, bytes)
    } catch {
      throw Refusal(reason: error.isExisting ? "it exists already; name a new file" : error.reason)
    }
  }
}
