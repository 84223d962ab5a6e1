package import ComposeChecks
package import Diagnosis
package import Findings
package import Intake
package import ReportModel
package import StackModel

/// What a product adds to a diagnosis; none of it changes a cause or the verdict.
package struct ProductRemarks {
  package var effects: [Effect] = []
  /// Sentences on what could not be examined.
  package var caveats: [String] = []
  /// By the id of a risk, the command for it.
  package var riskCommands: [String: String] = [:]
  /// By the command of a risk, one that does the same without harm to the product.
  package var saferCommands: [String: String] = [:]

  package init() {}
}

/// Knowledge of one clustered product that patterns cannot hold: its API, members and settings.
///
/// The analysis calls the requirements in the order in which they stand here, on a copy of its own.
/// `WeaviateAnalyzer` is the only implementation.
package protocol ProductAnalyzer: ResponseReader {
  /// The product's name in the ids of findings.
  var name: String { get }
  /// The checks to run on the compose file: the product's and the general ones.
  var composeChecks: CheckList { get }
  /// For each finding of the API, the ids of the log findings that it resolves.
  var resolutionRules: [String: [String]] { get }

  /// The services whose readiness request succeeded.
  var readyServices: [String] { get }

  /// Chooses the cluster, and returns all findings: those of logs, of engine and compose file, and its own.
  mutating func examine(
    _ evidence: StackEvidence, logs: [ServiceLog], logged: FindingSet, stated: FindingSet
  ) -> FindingSet
  /// The services that are meant to be one cluster.
  var nodes: [ServiceIdentity] { get }
  /// The services of that cluster for which there are responses.
  var respondingServices: [String] { get }
  /// Whether the API of each node could be observed.
  var coverage: [Coverage] { get }

  /// The facts of schema and settings that belong to logged errors.
  func findings(linkedTo findings: [Finding], _ evidence: StackEvidence, _ model: Stack)
    -> [Finding]
  /// Adds the names that the product's causes and remedies use.
  func complete(_ base: inout EvidenceBase, _ findings: FindingSet, _ evidence: StackEvidence)
  /// A candidate of a cause file with what only the cluster shows, before the table chooses.
  func refined(_ candidate: Candidate) -> Candidate
  /// The chosen causes in the order of their repairs; one that has to wait has none.
  func arranged(_ causes: [DiagnosedCause]) -> [DiagnosedCause]
  /// What the product has to say beside the chosen causes.
  func remarks(on diagnosis: StackDiagnosis) -> ProductRemarks
  /// A past fault, with its explanation if the product has one.
  func explained(_ episode: Incident) -> Incident
  /// The remedy with all that the cluster needs, or what to do while the evidence is not enough.
  func permitted(_ remedy: Remedy, _ base: EvidenceBase) -> Remedy
  /// A finished remedy of any cause, in which nodes start in the way that the product needs.
  func startingNodes(in remedy: Remedy, _ base: EvidenceBase) -> Remedy
  /// What the user should know about the parts of the stack that were left out.
  var notices: [String] { get }
  /// The cluster as its nodes describe it; nil without responses.
  var clusterMap: ClusterMap? { get }
}
