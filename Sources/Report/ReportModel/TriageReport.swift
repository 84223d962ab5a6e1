package import Basics
package import BuiltInPatterns
package import Diagnosis
package import Findings

/// The result of one run, independent of the output format.
package struct TriageReport: Sendable {
  /// The template of an error or warning that no signature matches.
  package struct Unexplained: Equatable, Sendable {
    package var template: String
    package var count: Int
    package var severity: Severity
    package var sample: Evidence

    package init(template: String, count: Int, severity: Severity, sample: Evidence) {
      self.template = template
      self.count = count
      self.severity = severity
      self.sample = sample
    }
  }

  /// The differences between the logs and the baseline.
  package struct Novelty: Equatable, Sendable {
    /// A baseline template that is gone or has a different rate.
    package struct Change: Equatable, Sendable {
      package var template: String
      /// Its record counts in the baseline and in this run.
      package var before: Int
      package var now: Int
      /// The same per 1000 records.
      package var rateBefore: Double
      package var rateNow: Double

      package init(
        template: String, before: Int, now: Int, rateBefore: Double, rateNow: Double
      ) {
        self.template = template
        self.before = before
        self.now = now
        self.rateBefore = rateBefore
        self.rateNow = rateNow
      }
    }

    /// The total record counts of this run and of the baseline.
    package var messages: Int
    package var baseline: Int
    /// New templates and known ones with new field values, the most relevant first; at most 100.
    package var new: [NovelLine]
    /// The number of new templates, including unlisted ones.
    package var newInAll: Int
    /// How many known templates have other contents.
    package var otherContentsInAll: Int
    /// Templates of which this run should have several, and has none.
    package var gone: [Change]
    /// Templates whose rates differ by more than chance, the one that rose most first.
    package var changed: [Change]

    package init(
      messages: Int, baseline: Int, new: [NovelLine], newInAll: Int, otherContentsInAll: Int,
      gone: [Change], changed: [Change]
    ) {
      self.messages = messages
      self.baseline = baseline
      self.new = new
      self.newInAll = newInAll
      self.otherContentsInAll = otherContentsInAll
      self.gone = gone
      self.changed = changed
    }
  }

  package var toolVersion: String
  /// A digest of the patterns that were used.
  package var patternsDigest: String { digest() }
  /// Computed on demand: it reads all pattern files, and only some formats show it.
  private let digest: @Sendable () -> String
  package var assessment: Assessment
  /// What every format says first; only the verdict and its summary until `Analysis` decides it.
  package var answer: Answer
  package var findings: [Finding]
  /// The remembered incidents that are too old to be told in full, the oldest first.
  package var olderIncidents: [Incident] = []
  /// The decisive log line of each broken service, the most important first.
  package var decisive: [DecisiveLine] = []
  /// Where the errors of those lines were raised, at most one for each service.
  package var code: [CodeLocation] = []
  /// What the log itself advises beside the errors for which no rule has a fix.
  package var instructions: [LoggedInstruction] = []
  /// The repositories of the failing services that run somebody else's program.
  package var repositories: [String: SourceRepository] = [:]
  /// What changed before the incidents began, the newest first for each root.
  package var changes: [RecentChange] = []
  /// Whether the input was a running stack, so that no file has the quoted lines.
  package var isLive = false
  /// The name of the file, if the user named one log whose lines name no service.
  package var singleLogFile: String?
  /// The project folder, to which paths and commands are relative; nil if it is not known.
  package var folder: String?
  package var unexplained: [Unexplained]
  @Indirect package var errors: ErrorList = ErrorList()
  package var activity: ActivityTable = ActivityTable()
  /// The filter on log lines; nil if all were analysed.
  @Indirect package var selection: SelectionSummary?
  /// Nil without a baseline.
  @Indirect package var novelty: Novelty?
  package var identity: StackIdentity = StackIdentity()
  package var topology: [ServiceIdentity]
  package var coverage: [Coverage]
  package var inputs: [InputSummary]
  /// How many secrets of each kind were hidden; empty when redaction was off.
  package var redacted: [String: Int]
  package var isRedacted: Bool
  /// Caveats about the report itself, such as an input that could not be read.
  package var notes: [String] = []
  /// What `x-logtriage` and a sender's rules have done to the result; every format shows these.
  package var disclosures: [String] = []
  /// The script of an unfinished repair or restore, with which the report ends.
  package var wayBack: WayBack?
  /// One sentence for each diff that redaction has left out.
  package var diffNotes: [String] = []
  /// The cluster as its nodes describe it; nil without API responses.
  @Indirect package var cluster: ClusterMap?
  /// What the containers in and beside the incidents use; nil without readings.
  @Indirect package var readings: Effect.Table?
  /// Nil unless the program of `--ask` has answered.
  @Indirect package var proposal: UntriedProposal?
  /// When it was made, RFC 3339 in UTC; nil in a report that must come out the same every time.
  package var madeAt: String?

  /// The tool version, the digest of the patterns, and the time.
  package var provenance: String {
    let time = madeAt.map { ", made \(Timestamp(rfc3339: $0).map(Phrase.instant) ?? $0)" } ?? ""
    return "logtriage \(toolVersion), patterns \(patternsDigest)\(time)"
  }

  package init(
    toolVersion: String, patternsDigest: @autoclosure @escaping @Sendable () -> String,
    assessment: Assessment, findings: [Finding],
    unexplained: [Unexplained] = [], topology: [ServiceIdentity] = [], coverage: [Coverage] = [],
    inputs: [InputSummary] = [], redacted: [String: Int] = [:], isRedacted: Bool = false,
    cluster: ClusterMap? = nil
  ) {
    self.cluster = cluster
    self.toolVersion = toolVersion
    digest = patternsDigest
    self.assessment = assessment
    answer = Answer(assessment)
    self.findings = findings
    self.unexplained = unexplained
    self.topology = topology
    self.coverage = coverage
    self.inputs = inputs
    self.redacted = redacted
    self.isRedacted = isRedacted
  }
}
