package import Diagnosis
import Findings

/// Names a log whose lines name no service: by its file, and its writer as "the container".
///
/// Its name in JSON stays `stdin`, or that of the file without its ending.
package struct UnnamedLog {
  /// Nil if all services have real names.
  private let name: String?
  private let file: String?
  /// Whether the log is the output of a Docker command, which no container wrote.
  private let isDockerOutput: Bool

  private static let subject = "the container"
  /// The words after which a fact names a service; elsewhere the name may be an ordinary word.
  private static let prepositions: Set<String> = ["to", "of", "by"]

  /// The words that open the clauses of a summary.
  private static let openings: Set<String> = ["Earlier:", "that:"]

  package init(in report: TriageReport) {
    let services = report.assessment.services.map(\.name)
    let file = services.count == 1 ? report.singleLogFile : nil
    name = services.first { service in service == "stdin" || file?.contains(service) == true }
    self.file = file
    isDockerOutput = report.assessment.causes.contains { [name] cause in
      cause.isComposeState && cause.service == nil && cause.incident == name
    }
  }

  /// What stands for a service in a table or a chart.
  package func label(of service: String) -> String {
    guard service == name else { return service }
    return isDockerOutput ? "docker" : file ?? service
  }

  /// Whether only the name of a file stands for a service.
  package func isFile(_ service: String) -> Bool { service == name && file != nil }

  /// Names the file in the first sentence of a report.
  package func named(in sentence: String) -> String {
    guard let name, let file, sentence.hasPrefix(name + " ") else {
      // After another colon, the word is part of a message, such as the name of a missing command.
      return replacingName(in: sentence, with: file ?? Self.subject) { before in
        before.last { word in word.hasSuffix(":") }.map(Self.openings.contains) ?? true
      }
    }
    return "\(file): \(named(inFact: sentence))"
  }

  /// Names the container briefly, below a headline that has its file; a quote after a colon stays.
  package func named(inFact fact: String) -> String {
    replacingName(in: fact, with: Self.subject) { before in
      let isQuoted = before.contains { word in word.hasSuffix(":") }
      let followsTime = before.count == 3 && before.first == "Since"
      return followsTime || !isQuoted && before.last.map(Self.prepositions.contains) ?? true
    }
  }

  /// The title of a cause is a sentence, which needs no subject before it.
  package func named(inHeadline headline: String, isTitle: Bool) -> String {
    guard isTitle, let name, headline.hasPrefix(name + ": ") else { return named(in: headline) }
    let title = headline.dropFirst(name.count + 2)
    return title.prefix(1).uppercased() + title.dropFirst()
  }

  package func named(in fault: Fault) -> Fault {
    var result = fault
    result.facts = fault.facts.map(named(inFact:))
    result.effects = fault.effects.map(named)
    return result
  }

  /// Leaves the name out of the rows of a table, which are all about this container.
  package func named(in effect: Effect) -> Effect {
    guard let name, let rows = effect.table?.rows else { return effect }
    var result = effect
    result.table?.rows = rows.map { cells in
      cells.prefix(1).map { cell in String(cell.trimmingPrefix(name + " ")) } + cells.dropFirst()
    }
    return result
  }

  package func labelled(_ table: ActivityTable) -> ActivityTable {
    var result = table
    for (index, row) in table.rows.enumerated() {
      result.rows[index].label = label(of: row.service)
    }
    return result
  }

  package func labelled(_ lines: OutageLines) -> OutageLines {
    var result = lines
    for (index, row) in lines.rows.enumerated() {
      result.rows[index].service = label(of: row.service)
    }
    return result
  }

  /// Replaces only the first such word, since a quoted line may follow it.
  private func replacingName(
    in sentence: String, with subject: String, after mayPrecede: (ArraySlice<String>) -> Bool
  ) -> String {
    var words = sentence.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
    guard let name else { return sentence }
    let forms = ["", ":", ".", ","].map { mark in name + mark }
    let index = words.indices.first { index in
      forms.contains(words[index]) && mayPrecede(words[..<index])
    }
    guard let index else { return sentence }
    words[index] = subject + String(words[index].dropFirst(name.count))
    return words.joined(separator: " ")
  }
}
