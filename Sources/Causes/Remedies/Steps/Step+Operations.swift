import Basics
package import Diagnosis

extension Remedy.Step {
  /// A step of operations; it is manual if one of them needs a shell or lacks a name.
  package init(_ action: String, operations: [ContainerOperation]) {
    self.init(action, command: ContainerOperation.command(of: operations))
    self.operations = operations
    if command != nil, ContainerOperation.calls(of: operations) != nil { kind = .automatic }
  }

  /// Merges steps that differ only in their commands.
  static func joined(_ steps: [Remedy.Step]) -> [Remedy.Step] {
    guard let first = steps.first, steps.allSatisfy({ $0.action == first.action }) else {
      return steps
    }
    var one = first
    one.command = lines(steps.compactMap(\.command))
    let calls = steps.compactMap(\.clusterCalls)
    one.clusterCalls = calls.count == steps.count ? calls.joined().distinct(by: \.words) : nil
    one.verify = lines(steps.compactMap(\.verify))
    one.operations = steps.flatMap(\.operations)
    if steps.contains(where: { $0.kind != first.kind }) { one.kind = .manual }
    return [one]
  }

  private static func lines(_ texts: [String]) -> String? {
    texts.isEmpty ? nil : texts.distinct().joined(separator: "\n")
  }
}
