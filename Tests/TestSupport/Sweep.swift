import Foundation

/// Chooses how many inputs a test over many inputs takes.
///
/// `swift test` takes a few. With `LOGTRIAGE_SWEEP=all`, as in `.ci/run all`, it takes every one.
package enum Sweep {
  package static let isComplete: Bool =
    ProcessInfo.processInfo.environment["LOGTRIAGE_SWEEP"] == "all"

  /// All inputs in a complete sweep; otherwise `few` of them, evenly spread.
  package static func of<Input>(_ inputs: some Sequence<Input>, few: Int) -> [Input] {
    let all = Array(inputs)
    guard !isComplete, all.count > few else { return all }
    return (0..<few).map { position in all[position * all.count / few] }
  }

  /// A number of rounds or of results that depends on the size of the sweep.
  package static func count(_ complete: Int, few: Int) -> Int { isComplete ? complete : few }
}
