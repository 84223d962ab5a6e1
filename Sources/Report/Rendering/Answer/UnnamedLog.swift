import Diagnosis
import ReportModel
import Findings

/// Calls the writer of a log "the container" where only a pipe or a file's name stands for it.
///
/// Its name in JSON stays `stdin`, or that of the file.
struct UnnamedLog {
  /// Nil if all services have real names.
  private let name: String?

  private let subject: String

  init(in report: TriageReport) {
    let services = report.assessment.services.map(\.name)
    let file = services.count == 1 ? report.singleLogFile : nil
    name = services.first { service in service == "stdin" || file?.contains(service) == true }
    subject = "the container" + (file.map { " of " + $0 } ?? "")
  }

  /// Replaces only the first such word, since a quoted line may follow it.
  func named(in sentence: String) -> String {
    var words = sentence.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
    guard let name else { return sentence }
    let forms = ["", ":", "."].map { mark in name + mark }
    guard let index = words.firstIndex(where: forms.contains) else { return sentence }
    words[index] = subject + String(words[index].dropFirst(name.count))
    return words.joined(separator: " ")
  }

  func named(in fault: Fault) -> Fault {
    var result = fault
    result.headline = named(in: fault.headline)
    result.facts = fault.facts.map { fact in
      name.map(fact.hasPrefix) == true ? named(in: fact) : fact
    }
    return result
  }
}
