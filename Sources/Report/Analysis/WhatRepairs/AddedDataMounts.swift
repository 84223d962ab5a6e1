import Basics
import CauseSources
import Diagnosis
import Docker
import Findings
import Intake
import StackModel

/// Finds the servers that have worked without a mount on their data folder, and run with one now.
///
/// Such a server starts empty and logs no error, so nothing else would tell of the loss.
enum AddedDataMounts {
  static func risks(in stack: Deployment, after difference: Difference) -> [Risk] {
    let deployed = difference.changes.filter { change in
      change.isOwn != true && change.shown.workedUntil != nil
    }
    return stack.services.compactMap { service -> Risk? in
      guard let folder = service.dataFolder, let mount = service.inspection?.mount(holding: folder),
        !mount.isAnonymous
      else { return nil }
      let own = deployed.map(\.shown).filter { change in change.service == service.service }
      guard let edit = own.first(where: { change in adds(mount.destination, change) }) else {
        return nil
      }
      let explanation = """
        \(service.service) was recreated with a new mount on its data folder (\(edit.place)). \
        Check its data: what it had stored before is missing, unless it was copied there.
        """
      return Risk(pending: ComposeState.dataMountAdded.rawValue, explanation, command: nil)
    }
  }

  /// Whether only the new lines of a change have this target, in the short or the long syntax.
  private static func adds(_ target: String, _ change: RecentChange) -> Bool {
    let mentions = change.lines.filter { line in
      let words = line.text.split { character in " :,[]{}\"'".contains(character) }
      let isTarget = line.text.contains(":\(target)") || words.contains("target")
      return isTarget && words.contains(target[...])
    }
    return !mentions.isEmpty && mentions.allSatisfy(\.isAdded)
  }
}
