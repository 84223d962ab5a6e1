import Basics
import Findings
import Weaviate
import WeaviateCopy

/// Comparing the properties and vectors of replicas; equal ids and times do not prove them equal.
extension ClusterRepair {
  /// How the replicas differ in one of so many partitions; nil if they do not, or cannot be read.
  func contentProblem(
    of partition: CopyPartition, in collection: CollectionSchema, among partitions: Int,
    on compared: [RepairNode]? = nil, _ check: inout DataCheck
  ) throws -> Pending? {
    let (name, subject) = (partition.displayName, "the content of \(partition.displayName)")
    let inquiry = check.content.inquiries[collection.name] ?? ReplicaInquiry(collection, with: self)
    check.content.inquiries[collection.name] = inquiry
    let replicas: ReplicaContents = try inquiry.contents(of: partition, on: compared ?? nodes)
    var tally = ContentTally()
    do {
      tally =
        try check.content.isSample
        ? ContentTally(sampling: ContentSample.size(forEachOf: partitions), of: replicas)
        : ContentTally(ofAll: replicas) { host.log("\(name): compared \($0) objects so far") }
      check.results[subject] = tally.isUntested ? .unknown(.noAnswer) : nil
    } catch {
      guard !host.isInterrupted else { throw RepairError.interrupted }
      check.results[subject] = .unknown(error)
    }
    check.content.tallies[name] = (collection, tally)
    let ids: [String] = tally.partial + tally.different
    guard let example = ids.first else { return nil }
    let phrase: String =
      "the replicas differ in the properties or vectors of \(ids.count) of "
      + "\(tally.size.counting(check.content.noun)) of \(name), such as \(example)"
    check.next[phrase] = "Keep any old data. \(fillAdvice)"
    return Pending(phrase, count: ids.count)
  }

  /// How the content differs in objects that every replica has; it fails unless each can be read.
  func contentObstacle(in collection: CollectionSchema, on compared: [RepairNode]? = nil) throws
    -> Pending?
  {
    var check = DataCheck(content: ContentCheck(isSample: false))
    for partition in try partitions(of: collection, on: readyNode()) {
      let found = try contentProblem(of: partition, in: collection, among: 1, on: compared, &check)
      if let reason = check.results.first?.value.reason {
        throw failure(reason, comparing: partition)
      }
      if let found { return found }
    }
    return nil
  }

  func failure(_ reason: TestResult.Reason, comparing partition: CopyPartition) -> RepairError {
    let text = "the content of \(partition.displayName) cannot be compared: \(reason.rawValue)"
    return host.isInterrupted ? .interrupted : .unexpected(text)
  }
}
