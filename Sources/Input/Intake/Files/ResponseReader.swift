package import Findings

/// Reads the saved responses of a product's API.
package protocol ResponseReader {
  /// Parses saved responses; `service` resolves a name found in a path.
  mutating func read(
    responses: [(path: String, bytes: [UInt8])],
    service: (_ name: String, _ path: String) -> String?
  ) -> (inputs: [InputSummary], problems: [String])
}
