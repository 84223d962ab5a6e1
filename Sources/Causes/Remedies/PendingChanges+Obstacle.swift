import Basics
import ComposeFile
package import Diagnosis
package import StackModel

extension PendingChanges {
  private static let maxListed = 6
  private static let maxValueCharacters = 200

  /// The changes as obstacles to a repair; an older image is one also where it is intended.
  package var obstacles: [Remedy.Obstacle] {
    let older = downgrade.map {
      Remedy.Obstacle(.olderImage, service: service, $0, isDestructive: true)
    }
    return [older, obstacle].compactMap { $0 }
  }

  private var obstacle: Remedy.Obstacle? {
    guard !changes.isEmpty else { return nil }
    func text(_ value: String?) -> String {
      guard let value else { return "none" }
      // A part of a secret would not be recognised as one, so a long value is left out whole.
      return value.count > Self.maxValueCharacters ? "a long value" : "'\(value)'"
    }
    let list = changes.map { change in
      SecretName.isSecret(change.setting)
        ? "\(change.setting) (not shown)"
        : "\(change.setting) (from \(text(change.old)) to \(text(change.new)))"
    }
    let warning = "Recreating \(service) would also change its \(list.listed(max: Self.maxListed))."
    return Remedy.Obstacle(.otherChanges, service: service, warning)
  }
}
