import Findings
import Health
import Incidents
import Interpretation
import Rules

@testable import Failures
@testable import LogStream

/// Made-up knowledge and logs.
enum SampleLog {
  static let knowledge = library([
    "products/shop": """
    product: shop
    images: [acme/shop]
    rules:
      - {match: shop is open, role: ready}
      - {match: 'no till in {path}', class: file-missing, object: '{path}', meaning: No till., fix: Put one there.}
      - {match: error while sweeping the floor, role: noise}
    """,
    "general/all": """
    rules:
      - {match: 'open {path}: permission denied', class: path-not-permitted}
      - {match: not writable, role: hint, class: path-not-permitted}
      - {match: 'dial tcp {address}: connection refused', class: connection-refused}
      - {match: refused, role: hint, class: connection-refused}
      - {match: see the log, role: pointer}
      - {match: exiting, role: summary}
      - {match: [ready to serve, listening on], role: ready}
    """,
  ])

  /// The rules of some files, by their ids.
  static func library(_ files: [String: String]) -> RuleLibrary {
    RuleLibrary([PatternFolder(files.map { PatternFile(path: $0, id: $0, bytes: Array($1.utf8)) })])
  }

  /// What a container kept of these lines.
  static func activity(_ lines: [String], _ recordLevel: LineLevel = .unknown) -> Activity {
    var activity = Activity()
    for (number, line) in lines.enumerated() { add(line, number + 1, recordLevel, to: &activity) }
    return activity
  }

  /// A log with one line each second.
  static func timedActivity(_ lines: [String]) -> Activity {
    var activity = Activity()
    for (second, line) in lines.enumerated() {
      let time = Timestamp(nanoseconds: Int64(second) * 1_000_000_000)
      add(line, second + 1, at: time, to: &activity)
    }
    return activity
  }

  static func add(
    _ line: String, _ number: Int, _ recordLevel: LineLevel = .unknown, at time: Timestamp? = nil,
    to activity: inout Activity
  ) {
    let levels: [LineLevel: Level] = [
      .quiet: .info, .warning: .warning, .error: .error, .fatal: .fatal,
    ]
    let interpreter = TextInterpreter(knowledge.index)
    Array(0...line.utf8.count { $0 == 0x0A }).withUnsafeBufferPointer { offsets in
      line.withByteText { text in
        let event = interpreter.event(of: text, source: "a.log") { record in
          (record.line, record.level, record.message) = (number, levels[recordLevel], text)
          (record.lentLineOffsets, record.time) = (offsets, time?.nanoseconds)
        }
        withExtendedLifetime(interpreter) { activity.take(event) }
      }
    }
  }
}

/// What the log of one container shows, with no engine beside it.
struct AnalysedLog {
  let analysis: LogAnalysis
  private let statuses: [SymptomStatus]

  init(_ activity: Activity, service: String = "web", images: [String] = []) {
    analysis = LogAnalyzer(SampleLog.knowledge)
      .analysis(of: LogAnalysis.Service(service, images: images), activity)
    var timeline = ServiceTimeline(service)
    (timeline.log, timeline.symptoms) = (analysis.log, analysis.symptoms)
    statuses =
      StackHealth(of: [timeline], now: nil).services[service]?.symptoms.map(\.status)
      ?? []
  }

  init(_ lines: [String]) { self.init(SampleLog.activity(lines)) }

  private var failure: ServiceFailure? { ServiceFailure(analysis, statuses: statuses) }

  var decisive: DecisiveLine? { failure?.decisive }

  var findings: [String] {
    (analysis.findings(statuses: statuses) + [failure?.finding].compactMap { $0 }).map(\.id)
  }
}
