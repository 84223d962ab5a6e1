import ComposeFile
import Diagnosis
import Findings
import StackModel

/// What `fix --apply` tries after a remedy that has not helped, or that the user has not allowed.
extension RemedyPlanner {
  /// Above this size, a guess may take the memory that the host needs.
  private static let maxGuessedBytes: Int = 4 << 30

  /// The remedy that only takes one step, and names the lasting repair as advice.
  func workaround(_ step: Remedy.Step, inPlaceOf repair: Remedy, for cause: FoundCause) -> Remedy {
    var later = Remedy.Step("To repair the cause: " + repair.title)
    later.kind = .optional
    var remedy = Remedy(cause: repair.cause, title: step.task, steps: [step, later])
    remedy.incident = cause.incident
    remedy.effect.isWorkaround = true
    decide(&remedy, [:], for: cause)
    return remedy
  }

  /// The next sizes after a memory limit that is only doubled, since the need is not known.
  func largerMemoryLimits(after first: Remedy, for cause: FoundCause) -> [Remedy] {
    guard cause.failureClass == .outOfMemory, cause.group != .weaviate, first.isApplicable,
      let service = cause.service.flatMap({ name in evidence.stack[name] }),
      let limit = service.memoryLimit, limit < Self.maxGuessedBytes,
      case let path = service.memorySetting,
      first.changes.contains(where: { change in
        change.path == path && change.value == "\(limit >> 19)m"
      })
    else { return [] }
    return [limit * 4, limit * 8].filter { bytes in bytes <= Self.maxGuessedBytes }.compactMap {
      bytes in
      let size = "\(bytes >> 20)m"
      let changes = text.project.keepingSwap([
        SettingChange(service: service.service, path: path, value: size)
      ])
      guard let files = try? files([:], changes), !files.isEmpty else { return nil }
      var step = Remedy.Step("Raise the memory limit of \(service.service) to \(size)")
      (step.kind, step.diff, step.withoutDiff) = (.edit, .below, step.task)
      var remedy = Remedy(
        cause: first.cause, title: step.task,
        steps: [step] + activation.steps(for: files, rebuilt: nil), changes: changes)
      (remedy.incident, remedy.effect) = (cause.incident, first.effect)
      attach(files, note: "", to: &remedy)
      decide(&remedy, files, for: cause)
      return remedy
    }
  }
}
