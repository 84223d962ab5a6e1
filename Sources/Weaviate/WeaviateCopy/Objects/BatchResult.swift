import JSON
import Weaviate

/// The result of each item of a batch; the status is 200 even if some failed.
struct BatchResult {
  /// The error message of each item, in the order of the batch; nil if it was accepted.
  var failures: [String?]

  /// Nil unless the response has exactly this number of items.
  init?(_ body: [UInt8], count: Int) {
    guard let items = JSONPieces(body).elements, items.count == count else { return nil }
    failures = items.map { item in
      // The object itself is repeated beside its result, with all its vectors.
      let result = item.members?.first { $0.name == "result" }?.value
      guard let result = result.flatMap({ JSONValue($0.bytes) }) else {
        return "the answer has no result for it"
      }
      if result["status"]?.string == "SUCCESS" { return nil }
      return result["errors"]?["error"]?.elements.first?["message"]?.string ?? "it gives no reason"
    }
  }

  /// Whether a failure is transient, such as `cannot achieve consistency level "ALL"`.
  static func isTransient(_ message: String) -> Bool {
    [
      "consistency level", "deadline exceeded", "connection refused", "connection reset",
      "no such host", "resolve node name", "leader not found", "shutting down",
      "tenant not active", "connection is closing",
    ].contains { message.contains($0) }
  }

  /// Whether a referenced object is missing: `validate reference: no object with id … found`.
  static func isMissingReference(_ message: String) -> Bool {
    message.contains("no object with id")
  }
}
