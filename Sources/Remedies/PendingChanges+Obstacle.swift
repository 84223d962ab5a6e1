import Basics
import ComposeFile
package import Diagnosis
package import StackModel

extension PendingChanges {
  private static let maxListed = 6
  private static let maxValueCharacters = 200

  /// The changes as an obstacle to a repair; nil if there are none.
  package var obstacle: Remedy.Obstacle? {
    guard !changes.isEmpty else { return nil }
    func text(_ value: String?) -> String {
      guard let value else { return "none" }
      // A part of a secret would not be recognised as one, so a long value is left out whole.
      return value.count > Self.maxValueCharacters ? "a long value" : "'\(value)'"
    }
    let list = changes.map { change in
      SecretName.isSecret(change.setting)
        ? "\(change.setting) (not shown)"
        : "\(change.setting) (now \(text(change.old)), then \(text(change.new)))"
    }
    return Remedy.Obstacle(
      .otherChanges, service: service,
      "A new container of \(service) would also differ in \(list.listed(max: Self.maxListed)).")
  }
}
