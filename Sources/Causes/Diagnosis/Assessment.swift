package import Findings

/// The result of a diagnosis: verdict, ranked causes and remedies.
package struct Assessment: Equatable, Sendable {
  /// The state of the stack at the end of the evidence.
  package enum Verdict: String, CaseIterable, Sendable {
    case faulty, recovered, healthy, unknown
  }

  /// What the incidents, their causes and the other services show.
  package var judgement: Judgement
  /// What keeps the verdict from being good, whatever that judgement is.
  package var doubts: [Doubt] = []
  /// Present causes, the most probable first.
  package var causes: [FoundCause] = []
  package var ruledOut: [RuledOutCause] = []
  package var risks: [Risk] = []
  package var recovered: [Incident] = []
  /// The moments of failure around deployments and first starts, which are no faults.
  package var interruptions: [Incident] = []
  /// One per accepted cause at most, in the order of the causes.
  package var remedies: [Remedy] = []
  package var nextCheck: NextCheck?
  /// The impact of the faults on users of the stack.
  package var effects: [Effect] = []
  /// The dated findings in time order.
  package var timeline: [TimelineEntry] = []
  /// How the first error or warning relates to the causes.
  package var onset: Onset?
  /// The state of each service, sorted by name.
  package var services: [ServiceStatus] = []
  /// The ongoing faults, the most important first.
  package var incidents: [Incident] = []
  /// The sentences of the summary that are about no single service or cause.
  package var caveats: [String] = []
  /// The services that have not finished starting.
  package var starts: StackStarts = StackStarts()

  /// The remedy of a cause; two incidents with the same cause may each have their own.
  package func remedy(of cause: FoundCause) -> Remedy? {
    let own = remedies.filter { $0.cause == cause.id }
    return own.first { $0.incident == cause.incident } ?? own.first
  }

  /// The cause that a remedy or one of its trials repairs.
  package func cause(of remedy: Remedy) -> FoundCause? {
    causes.first { $0.id == remedy.cause && $0.incident == remedy.incident }
  }
}

extension Assessment {
  /// The assessment of a stack whose one fault is known without a diagnosis.
  package init(fault id: String, title: String, explanation: String) {
    self.init(judgement: Judgement(.faulty, title + "."))
    causes = [FoundCause(id: id, confidence: .confirmed, title: title, explanation: explanation)]
  }
}

/// The certainty of a cause.
package enum Confidence: String, CaseIterable, Comparable, Sendable {
  case possible, likely, confirmed

  package static func < (left: Confidence, right: Confidence) -> Bool {
    allCases.firstIndex(of: left) ?? 0 < allCases.firstIndex(of: right) ?? 0
  }
}

/// One explanation that the evidence supports.
package struct FoundCause: Equatable, Sendable {
  /// An alternative cause and the check that separates the two.
  package struct Rival: Equatable, Sendable {
    package var id: String
    package var separatedBy: String
  }

  /// The cause's id (`weaviate/raft-not-joined`).
  package var id: String
  package var confidence: Confidence
  package var title: String
  /// A paragraph: what happens and why, for the versions at hand.
  package var explanation: String
  package var subjects: [Subject] = []
  package var first: Timestamp?
  package var last: Timestamp?
  /// Ids of the supporting findings, strongest first.
  package var supporting: [String] = []
  /// Ids of the findings that the cause should have left, and that the evidence lacks.
  package var absent: [String] = []
  /// Descriptions of missing evidence that would decide.
  package var missing: [String] = []
  /// Causes and findings that follow from it here.
  package var leadsTo: [String] = []
  package var rivals: [Rival] = []
  /// What kind of fault it is, where that is known.
  package var failureClass: FailureClass?
  /// The hosts, ports, paths, settings and so on that it is about.
  package var objects: [String] = []
  /// The service where the change is to be made; nil where the cause names none.
  package var service: String?
  /// The root of the incident that the cause explains.
  package var incident: String?
  /// The id of the error that it explains; nil for a failure without a line.
  package var error: DecisiveLine.ID?
  /// Sentences about this stack that belong to the title.
  package var facts: [String] = []
  /// The lines of the project's files that it is about.
  package var places: [Place] = []
  /// The position of the mismatch that it rests on, among those of the stack.
  package var mismatch: Int?
  /// The note with which a report marks `image:` of its service, if that is what has to change.
  package var imageNote: String?
  /// What is left to do after its repair, such as importing rejected objects again.
  package var afterwards: String = ""
  /// Whether it holds only where no other cause is accepted, since it says little.
  package var isLastResort: Bool = false
  /// Whether it is a state between the project's files and its containers, which facts show.
  package var isComposeState: Bool = false
  package var group: Cause.Group = .other

  /// Whether it is likely or confirmed.
  var isAccepted: Bool { confidence > .possible }
}

/// A plausible cause that the evidence excludes, with the reason.
package struct RuledOutCause: Equatable, Sendable {
  package var id: String
  package var title: String
  package var because: String
  /// Ids of the findings that rule it out.
  package var evidence: [String] = []
  /// The words of a log message that readers take for a sign of this cause.
  package var misleadingMessage: String?
}

/// A wrong or fragile setting that causes no failure now.
package struct Risk: Equatable, Sendable {
  package var id: String
  package var explanation: String
  package var evidence: [String] = []
  /// The command that ends it, where one does.
  package var command: String?
  /// Whether it is an edit that has not taken effect, which also matters beside a fault.
  package var isPending = false
  /// Whether a wrong answer to it deletes data.
  package var isAboutData: Bool = false
  /// The service that needs a new container to end it.
  package var recreatedService: String?
}

extension Risk {
  /// A risk that one finding shows.
  package init(of finding: Finding, _ explanation: String) {
    self.init(id: finding.id, explanation: explanation, evidence: [finding.id])
  }
}

/// The read-only command that best separates the undecided causes.
package struct NextCheck: Equatable, Sendable {
  package var command: String
  /// The ids of the causes that its output separates.
  package var separates: [String]
  package var why: String
}

extension NextCheck {
  /// A check that no cause file describes.
  package init(_ command: String, separates: [String], why: String) {
    self.init(command: command, separates: separates, why: why)
  }
}

/// One impact of the faults on users of the stack.
package struct Effect: Equatable, Sendable {
  /// A small table; every row has as many cells as `columns`.
  package struct Table: Equatable, Sendable {
    package var columns: [String]
    package var rows: [[String]]

    package init(columns: [String], rows: [[String]]) {
      self.columns = columns
      self.rows = rows
    }
  }

  /// One sentence; may be empty if there is a table.
  package var text: String
  package var table: Table?

  package init(text: String, table: Table? = nil) {
    self.text = text
    self.table = table
  }
}

extension FoundCause {
  /// Whether a line shows the cause by itself: it has the same class, or the cause only restates it.
  package func isShown(by line: DecisiveLine) -> Bool {
    isLastResort || line.failureClass != nil && line.failureClass == failureClass
  }
}
