import Basics
import Collecting
package import Diagnosis
import Findings
import Redaction
import Remedies
import StackModel

/// What a script is about to do, which `logtriage edit` checks against the stack where it runs.
///
///     = fix shop
///     = edit compose.yaml:14
///     = recreate api
package struct ScriptPlan: Equatable {
  /// The arguments with which `fix` diagnoses the stack.
  package private(set) var arguments: [String] = []
  private var changes: Set<String> = []

  private static let mark = "= "
  private static let argumentMark = "= fix "
  private static let savesFiles = "save files"

  init(_ remedy: Remedy, arguments: [String] = []) {
    self.arguments = arguments
    var rows = remedy.operations.map { operation in
      guard !operation.keepsCopy else { return Self.savesFiles }
      let verb = operation.recreates ? "recreate" : operation.endsProcess ? "stop" : "run"
      return "\(operation.action == .restart ? "restart" : verb) \(operation.service.service)"
    }
    for file in remedy.files {
      let lines = LineChange.all(
        from: TextLines(file.before).plain, to: TextLines(file.after).plain)
      rows += lines.map { "edit \(file.path):\($0.range.lowerBound + 1)" }
    }
    changes = Set(rows.map { SanitizedText.line($0) })
  }

  /// Nil for any other text, such as a list of edits.
  package init?(parsing bytes: [UInt8]) {
    let rows = TextLines(bytes).lines.map { String(decoding: $0.text, as: UTF8.self) }
    guard !rows.isEmpty, rows.allSatisfy({ $0.hasPrefix(Self.mark) }) else { return nil }
    for row in rows {
      if row.hasPrefix(Self.argumentMark) {
        arguments.append(String(row.trimmingPrefix(Self.argumentMark)))
      } else {
        changes.insert(String(row.trimmingPrefix(Self.mark)))
      }
    }
  }

  var lines: [String] {
    arguments.map { Self.argumentMark + SanitizedText.line($0) }
      + changes.sorted().map { Self.mark + $0 }
  }

  /// The remedy of a running stack that makes the same changes, from the folder of its project.
  package func remedy(in diagnosis: FixDiagnosis, folder: String) -> Remedy? {
    let own = ProjectLabels(diagnosis.containers).folder
    guard !diagnosis.containers.isEmpty, own.isEmpty || FolderProject.resolved(own) == folder
    else { return nil }
    return diagnosis.assessment.remedies.first { remedy in
      ScriptPlan(remedy).changes.symmetricDifference(changes).isSubset(of: [Self.savesFiles])
    }
  }

  /// What `fix --apply` would ask about a remedy, without secrets; it fails where that would stop.
  package static func questions(about remedy: Remedy, in diagnosis: FixDiagnosis)
    throws(FixFailure) -> [String]
  {
    var redactor = diagnosis.redactor
    if let obstacle = remedy.obstacles.first(where: { !diagnosis.accepted.contains($0.kind) }) {
      let reason = "\(obstacle.warning) Nothing was changed; run logtriage fix here"
      throw FixFailure(reason: redactor.redact(reason), kind: .notApplied)
    }
    // A script is the only way to steps that `--apply` cannot run, and to start a whole cluster.
    let concernsCluster = remedy.operations.allSatisfy { $0.service.product == "weaviate" }
    let isAgreed = !remedy.isApplicable || concernsCluster || diagnosis.permits(remedy)
    let needsAnswer = !isAgreed || remedy.effect.kind == .irreversible
    let replicas = remedy.operations.filter(\.isRolling).map { operation in
      RemedyEffect.Concern(stoppingReplicasOf: operation.service.service).text
    }
    let questions = (needsAnswer ? diagnosis.warnings(about: remedy) : []) + replicas
    return questions.map { redactor.redact($0) }
  }

  /// The calls that save a remedy's files outside volumes, unless the script has them itself.
  package func copies(before remedy: Remedy) -> [[String]] {
    guard !changes.contains(Self.savesFiles) else { return [] }
    return ContainerOperation.calls(of: remedy.operations.filter(\.keepsCopy)) ?? []
  }
}
