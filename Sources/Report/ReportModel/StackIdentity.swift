package import Findings

/// Which stack a report is about, for a reader who was not there; nil is what no input says.
package struct StackIdentity: Equatable, Sendable {
  package var project: String?
  package var host: String?
  package var engineVersion: String?
  /// The end of the evidence.
  package var time: Timestamp?
  /// The image of each service, with the version that its log states unless the tag has it.
  package var images: [String: String] = [:]

  package init() {}
}
