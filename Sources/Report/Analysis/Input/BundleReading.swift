package import Basics
import Diagnosis
import EvidenceFiles
package import Redaction
import ReportModel
import StackModel

/// An analysed bundle: its files and the outcome, not yet redacted.
package struct BundleReading {
  package let intake: EvidenceIntake
  @Indirect package var outcome: TriageRun.Outcome
  /// The earlier texts of changed files.
  var formerTexts: [String] = []

  package init(intake: EvidenceIntake, outcome: TriageRun.Outcome) {
    self.intake = intake
    self.outcome = outcome
  }

  /// Adds the secrets of the bundle's settings to a redactor, since a log may print them
  /// unlabelled.
  package func learn(into redactor: inout Redactor) {
    intake.learn(into: &redactor)
    for text in formerTexts { redactor.learn(text) }
  }
}

extension EvidenceIntake {
  /// Adds the secrets of all settings and password files to a redactor.
  func learn(into redactor: inout Redactor) {
    let settings = [EvidenceKind.composeFile, .environmentFile, .inspect].flatMap(files)
    func isSecret(_ file: EvidenceFile) -> Bool {
      file.projectFile?.isSecret ?? SecretFiles.isSecret(file.path)
    }
    // A report quotes this text, in which a secret may be escaped in another way.
    if let text = EvidenceReader(self).described?.text {
      redactor.learn(file: "compose.yaml", text, isSecret: false)
    }
    let others = files.filter {
      $0.entry.size <= 64 << 10 && ($0.projectFile != nil || isSecret($0))
    }
    for file in settings + others.filter({ $0.kind != .composeFile && $0.kind != .environmentFile })
    {
      guard let bytes = try? file.contents(limit: 8 << 20).bytes else { continue }
      redactor.learn(file: file.path, bytes, isSecret: isSecret(file))
    }
  }
}
