import JSON
import Weaviate

/// What a server says of each item of a batch: it answers 200 also where some of them failed.
struct BatchResult {
  /// The server's words for each item, in the order of the batch; nil for one that was taken.
  var failures: [String?]

  /// Nil where the answer does not speak of exactly so many items.
  init?(_ body: [UInt8], count: Int) {
    guard let items = JSONPieces(body).elements, items.count == count else { return nil }
    failures = items.map { item in
      // The object itself is repeated beside its result, with all its vectors.
      let result = item.members?.first { $0.name == "result" }?.value
      guard let result = result.flatMap({ JSONValue(Array($0.bytes)) }) else {
        return "the answer has no result for it"
      }
      if result["status"]?.string == "SUCCESS" { return nil }
      return result["errors"]?["error"]?.elements.first?["message"]?.string ?? "it gives no reason"
    }
  }

  /// Whether a failure may pass by itself: a replica or the leader is away, nothing is wrong with
  /// the object.
  static func mayPass(_ words: String) -> Bool {
    [
      "consistency level", "deadline exceeded", "connection refused", "connection reset",
      "no such host", "resolve node name", "leader not found", "shutting down",
      "tenant not active",
    ].contains { words.contains($0) }
  }

  /// Whether an object was refused because another one that it refers to is not there (yet).
  static func lacksReferred(_ words: String) -> Bool { words.contains("no object with id") }
}
