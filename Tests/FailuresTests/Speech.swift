import Findings
import Health

@testable import Failures

/// Made-up knowledge and logs.
enum Speech {
  static let knowledge = FailureKnowledge(
    products: [
      KnowledgeFile(
        path: "shop.yaml",
        bytes: Array(
          """
          product: shop
          images: [acme/shop]
          ready: ['shop is open']
          refuses:
            - {says: 'no till in {path}', class: file-missing, object: '{path}', means: No till., fix: Put one there.}
          harmless:
            - {says: 'error while sweeping the floor', why: It is swept later.}
          """.utf8))
    ],
    wordings: [
      list("path-not-permitted", says: "'open {path}: permission denied'", words: "not writable"),
      list(
        "connection-refused", says: "'dial tcp {address}: connection refused'", words: "refused"),
      list("aside", says: "'see the log'", words: "exiting"),
      list("ready", says: "'ready to serve'", words: "listening on"),
    ])

  private static let phrases = KnownPhrases(knowledge)

  private static func list(_ name: String, says: String, words: String) -> KnowledgeFile {
    KnowledgeFile(
      path: "\(name).yaml",
      bytes: Array("class: \(name)\ntitle: \(name)\nsays: [\(says)]\nwords: [\(words)]\n".utf8))
  }

  /// What a container kept of these lines.
  static func tally(_ lines: [String], _ loudness: LineLevel = .unknown) -> FailureTally {
    var tally = FailureTally()
    for (number, line) in lines.enumerated() { add(line, number + 1, loudness, to: &tally) }
    return tally
  }

  static func add(
    _ line: String, _ number: Int, _ loudness: LineLevel = .unknown, to tally: inout FailureTally
  ) {
    Array(line.utf8).withUnsafeBytes { text in
      tally.take(
        FailureTally.Spoken(
          text: text, message: text, loudness: loudness, source: "a.log", line: number),
        known: phrases)
    }
  }
}

/// What the log of one container shows, with no engine beside it.
struct AnalysedLog {
  let analysis: LogAnalysis
  private let statuses: [SymptomStatus]

  init(_ tally: FailureTally, service: String = "web", images: [String] = []) {
    analysis = LogAnalyzer(Speech.knowledge)
      .analysis(of: LogAnalysis.Service(service, images: images), tally)
    var timeline = ServiceTimeline(service)
    (timeline.log, timeline.symptoms) = (analysis.log, analysis.symptoms)
    statuses = StackHealth([timeline], now: nil).services[service]?.symptoms.map(\.status) ?? []
  }

  init(_ lines: [String]) { self.init(Speech.tally(lines)) }

  private var failure: ServiceFailure? { ServiceFailure(analysis, statuses: statuses) }

  var decisive: DecisiveLine? { failure?.decisive }

  var findings: [String] {
    (analysis.findings(statuses: statuses) + [failure?.finding].compactMap { $0 }).map(\.id)
  }
}
