import Findings
import Intake
package import Weaviate

/// A cluster survey as JSON; the property names are its keys.
package struct ClusterDocument: Encodable {
  struct Issue: Encodable {
    var id: String
    var severity: String
    var title: String
    var proves: String
    var subject: String?
    var evidence: [String]
  }

  var schemaVersion = 1
  var state: String
  var headline: String
  var groups: [[String]]
  var nodes: [ClusterSurvey.Node]
  /// Left out if every member is in `nodes`.
  var unmatchedMembers: [ClusterSurvey.Node]?
  var collections: [CollectionSurvey]
  var findings: [Issue]
  var operations: [String]
  var notObservable: [String]

  package init(_ survey: ClusterSurvey) {
    let tables = ClusterTables(survey: survey)
    state = survey.state.rawValue
    headline = survey.headline
    groups = survey.groups
    nodes = survey.nodes
    unmatchedMembers = survey.unmatchedMembers.isEmpty ? nil : survey.unmatchedMembers
    collections = survey.collections
    findings = survey.findings.map { finding in
      Issue(
        id: finding.id, severity: finding.severity.rawValue, title: finding.title,
        proves: finding.proves, subject: finding.subject?.name,
        evidence: finding.samples.map { "\($0.location): \($0.text)" })
    }
    operations = tables.operations
    notObservable = tables.unobserved
  }

  package var text: String { prettyJSON ?? "{}\n" }
}
