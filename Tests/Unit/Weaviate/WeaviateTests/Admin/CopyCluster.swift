@testable import Weaviate
import WeaviateCopy
import Foundation
import Synchronization
import TestSupport

/// A node that was set aside and a cluster to copy it into, with some objects to begin with.
final class CopyCluster: Sendable {
  let source: ObjectNode
  let target: ObjectNode
  /// Seconds that copies have slept; none of them is waited for.
  let secondsSlept = Mutex(0.0)
  /// Whether a signal has come.
  let isInterrupted = Mutex(false)
  /// What copies have announced before they wrote.
  let notices = Mutex<[String]>([])

  /// The source wrote first, so that whatever the target has is newer.
  init(version: String = "1.32.5") throws {
    source = try ObjectNode(version: version, time: 1_000)
    target = try ObjectNode(version: version, time: 1_000_000)
  }

  /// The id with a number in it.
  static func id(_ number: Int) -> String {
    let digits = String(number)
    return String(repeating: "0", count: 8 - digits.count) + digits + "-0000-4000-8000-000000000000"
  }

  /// Makes a collection with so many objects on the source.
  func fill(_ collection: String, _ count: Int, _ settings: ObjectNode.Fields = [:]) {
    let title: ObjectNode.Fields = ["name": "title", "dataType": ["text"]]
    source.add(collection, ["properties": [title]].merging(settings) { $1 })
    for number in 0..<count {
      source.put(
        Self.id(number), in: collection,
        ["properties": ["title": "note \(number)"], "vector": [0.125, number]])
    }
  }

  /// Gives the target an older version of so many objects, which only a batch can replace.
  func fillOlder(_ collection: String, _ count: Int) {
    target.add(collection)
    for number in 0..<count { target.put(Self.id(number), in: collection, [:]) }
    source.catchUp(with: target)
  }

  private var copy: ClusterCopy {
    var copy = ClusterCopy(
      from: [source.base], to: [target.base],
      transport: WebTransport(environment: [:], perHost: 16),
      sleep: { [weak self] seconds in self?.secondsSlept.withLock { $0 += seconds } },
      isInterrupted: { [weak self] in self?.isInterrupted.withLock { $0 } ?? false })
    copy.responseTimeout = 20
    return copy
  }

  /// Copies, after a change of what is copied or where to.
  @discardableResult func run(_ change: (inout ClusterCopy) -> Void = { _ in }) -> CopyReport {
    var copy = copy
    change(&copy)
    return copy.run { [self] event in
      if case .notice(_, let text) = event { notices.withLock { $0.append(text) } }
    }
  }

  func plan() -> CopyReport { copy.plan() }

  /// What was sent to the target with other methods than GET, counts aside.
  var writes: [String] {
    target.requests.filter { $0.method != "GET" && $0.path != "/v1/graphql" }
      .map { "\($0.method) \($0.path)" }
  }
}

extension ReplayServer.Request {
  /// Whether it creates one object.
  var isCreation: Bool { method == "POST" && path == "/v1/objects" }
}

extension CopyReport {
  /// Whether a failure, a gap or a sample has a text.
  func names(_ message: String) -> Bool {
    let own: [String] = collections.flatMap { collection -> [String] in
      let failure: [String] = [collection.failure ?? ""]
      return collection.gaps + collection.remarks + collection.tally.samples + failure
    }
    return (gaps + own).contains { $0.contains(message) }
  }
}
