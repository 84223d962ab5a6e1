package import Basics
package import Findings

/// A known cause, as defined by its file in `Patterns/causes`.
package struct Cause: Sendable {
  /// The groups of causes that are treated in a way of their own.
  package enum Group: Sendable {
    /// It stands for a whole class of failures, and takes its texts from its finding.
    case failureClass
    /// It is a fault of Weaviate, whose steps keep their order and are never automatic.
    case weaviate
    case other

    /// The group that the folder of a pattern file states.
    init(ofPath path: String) {
      switch path.split(separator: "/").dropLast().first {
      case "failure": self = .failureClass
      case "weaviate": self = .weaviate
      default: self = .other
      }
    }
  }

  /// A condition on what was found and on the version; empty means always.
  package struct Condition: Sendable {
    /// Ids of findings of which one must be present.
    package var when: [String] = []
    /// Ids of findings of which none may be present.
    package var unless: [String] = []
    package var versions: VersionRange?
    /// The product that the cause applies to, whose versions are meant.
    package var product: String?

    var isEmpty: Bool { when.isEmpty && unless.isEmpty && versions == nil }
  }

  /// A finding that supports the cause.
  package struct Link: Sendable {
    /// An id, or `prefix/*`.
    package var finding: String
    /// 2 if it hardly occurs without the cause, 0 if it often does, and else 1.
    package var count: Int = 1
    /// Whether the cause always gives it, so that its absence speaks against the cause.
    var isExpected: Bool = false
    /// Whether its presence alone makes the cause at least likely.
    var isDecisive: Bool = false
    package var versions: VersionRange?

    /// Orders the evidence of a cause; the strongest has the highest.
    var rank: Int { count * 4 + (isExpected ? 2 : 0) + (isDecisive ? 1 : 0) }
  }

  /// A finding that excludes the cause, with the reason in words.
  package struct Refutation: Sendable {
    package var finding: String
    package var because: String
  }

  /// A finding that makes the cause a risk while nothing fails.
  package struct RiskLink: Sendable {
    package var finding: String
    package var explanation: String
  }

  /// A diagnosis that is often mistaken for this cause.
  package struct Confusion: Sendable {
    /// The id of a cause, or a name of its own for a common misreading.
    package var cause: String
    package var title: String
    package var because: String
    /// When the confusion is reported; always if empty.
    package var condition: Condition
    /// The words of the log message that misleads, if one does.
    package var message: String?
  }

  /// A text that is shown only if its condition holds.
  package struct Passage: Sendable {
    package var text: String
    package var condition = Condition()
  }

  /// A description of deciding evidence, shown when its input is missing.
  package struct Gap: Sendable {
    /// The input that it needs: `api`, `compose`, `inspect`, `events`, `logs`.
    package var coverage: String
    package var text: String
  }

  /// A read-only command that tests the cause, and what its output shows.
  package struct Check: Sendable {
    package var command: String
    package var why: String
  }

  /// The remedy as the cause file states it, before its placeholders are filled.
  package struct RemedyPlan: Sendable {
    package var title: String
    package var danger: [Passage] = []
    /// Ids of findings whose setting changes make the diff.
    package var fixesOf: [String] = []
    package var steps: [StepTemplate] = []
    package var limit: Limit?
  }

  /// A size, time or count of a product that the remedy raises where it is set.
  package struct Limit: Sendable {
    package var product: String
    package var setting: String
    /// The value to raise it to; a trailing `s` marks a duration.
    package var value: String
    /// The block of a configuration file to which the setting is added where it is not set.
    package var block: String?
  }

  /// The path below `Patterns/causes` without `.yaml`.
  package var id: String
  var group: Group = .other
  /// The kind of fault; nil if the file has no `class`.
  package var failureClass: FailureClass?
  /// Whether it is a fallback, reported only if no other cause is accepted.
  var isLastResort = false
  /// Whether it covers many messages, so that the rule for one of them has better advice.
  var isGeneral = false
  /// Whether it is an unfinished repair, beside which no other cause is reported.
  var isOpenRepair = false
  /// The findings with which its remedy is offered although it is only possible.
  var repairWhen: [String] = []
  /// Whether a client reports it, and its server is the place of the repair.
  var isAtServer = false
  /// The product that the stack must run; nil for any.
  var appliesTo: String?
  package var evidence: [Link]
  /// Groups of finding ids: of each group at least one must be present.
  var requires: [[String]] = []
  package var refutedBy: [Refutation] = []
  /// Ids of findings that show that the cause has ended.
  package var overWhen: [String] = []
  package var riskWhen: [RiskLink] = []
  /// Ids of the causes and findings that follow from it.
  package var leadsTo: [String] = []
  package var title: String
  package var explanation: [Passage] = []
  /// What may still be wrong when the cause is over.
  var afterwards: [Passage] = []
  /// Ids of findings that it accounts for and that are no evidence for it.
  package var explains: [String] = []
  package var confusedWith: [Confusion] = []
  package var missing: [Gap] = []
  @Indirect package var nextCheck: Check?
  @Indirect package var remedy: RemedyPlan?
  /// Whether it comes from a rule with a meaning, and not from a cause file.
  package var isFromRule = false
}

extension Cause {
  /// The cause that a rule with a meaning stands for; its finding has the headline and the fix.
  package init(ofRule id: String, title: String, failureClass: FailureClass?, fix: String?) {
    let link = Link(finding: id, count: 2, isExpected: true, isDecisive: true)
    self.init(
      id: id, group: Group(ofPath: id), failureClass: failureClass,
      evidence: [link], title: title,
      remedy: fix.map { RemedyPlan(title: $0) }, isFromRule: true)
  }
}
