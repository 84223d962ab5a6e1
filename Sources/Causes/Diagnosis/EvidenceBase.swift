package import Findings
package import Health
package import StackModel

/// The input of a diagnosis.
package struct EvidenceBase: Sendable {
  package var findings: FindingSet = FindingSet()
  package var coverage: [Coverage] = []
  package var services: [ServiceIdentity] = []
  package var logs: [ServiceLog] = []
  /// The products that the stack runs (`weaviate`, `postgres`), each with the versions seen.
  package var products: [String: [SoftwareVersion]] = [:]
  /// What kinds of input were there: `logs`, `api`, `compose`, `inspect`, `events`.
  package var inputs: Set<String> = []
  /// Texts for the placeholders of causes, such as `weaviate.endpoints`.
  package var facts: [String: String] = [:]
  /// The ids of all log signatures, matched or not.
  var lineIDs: Set<String> = []
  /// The lowest log level of each log finding's line.
  var lineLevels: LineLevels = LineLevels { _ in nil }
  /// The lines that the baseline lacks, in order of first occurrence; empty without a baseline.
  package var novel: [NovelLine] = []
  /// Whether the logs are unfiltered, so that the absence of a line counts as evidence.
  package var hasWholeLogs = true
  /// What is failing now, and where each fault begins.
  package var health = StackHealth()
  /// What signatures found in the logs of containers that are gone; it explains only the past.
  package var deletedFindings: [Finding] = []
  /// Those of `findings` that are over.
  package var ended = FindingSet()
  /// Those of `findings` that may support the cause of an incident, and prove no fault alone.
  package var incidental = FindingSet()
  /// Whether a stopped service that blocks no other is no fault.
  package var isStopExpected = false
  /// The services that are the nodes of the stack's cluster.
  package var clusterNodes: Set<String> = []
  /// The mismatches of the stack model.
  package var mismatches: [SettingMismatch] = []
  /// The first-ranked error of each service that has one.
  package var decisive: [String: DecisiveLine] = [:]
  /// The other current errors of each service, in the order of their ranks.
  package var otherErrors: [String: [DecisiveLine]] = [:]
  /// For each server, the clients whose requests it has answered in their present run.
  package var servedClients: [String: Set<String>] = [:]
  /// The names and settings that remedies can use.
  package var stack: Deployment = Deployment()
  package var values: StepValues = StepValues()
}

extension EvidenceBase {
  package init(_ findings: FindingSet, lineIDs: Set<String>, lineLevels: LineLevels) {
    self.init(findings: findings, lineIDs: lineIDs, lineLevels: lineLevels)
  }
}
