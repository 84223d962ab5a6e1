import Diagnosis
import EvidenceFiles
import LogStream
import Report

/// One analysed bundle: its files and what came out, secrets still in it.
struct BundleReading {
  let intake: EvidenceIntake
  var outcome: TriageRun.Outcome

  /// A redactor that knows the secrets of the bundle's settings: a log may repeat bare what only
  /// they mark as a password.
  func learn(into redactor: inout Redactor) {
    intake.learn(into: &redactor)
  }

  var status: ExitStatus {
    if !outcome.problems.isEmpty { return .incomplete }
    switch outcome.report.assessment.verdict {
    case .faulty: return .found
    case .unknown: return outcome.report.assessment.isFaultSeen ? .found : .nothingFound
    case .healthy, .recovered: return .nothingFound
    }
  }
}

extension EvidenceIntake {
  /// Tells a redactor the secrets of all settings and password files.
  func learn(into redactor: inout Redactor) {
    let settings = [EvidenceKind.composeFile, .environmentFile, .inspect].flatMap(files)
    let secret = files.filter { $0.entry.size <= 64 << 10 && SecretFiles.isSecret($0.path) }
    for file in settings + secret {
      if let bytes = try? file.contents(limit: 8 << 20).bytes {
        redactor.learn(file: file.path, String(decoding: bytes, as: UTF8.self))
      }
    }
  }
}
