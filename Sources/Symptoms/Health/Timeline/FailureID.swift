package import Findings

/// The ids of the findings that stand for the decisive line of a service, whatever its product.
package enum FailureID {
  /// The id of a line without a known class.
  package static let unexplained: String = "failure/unexplained"

  /// The ids of the lines whose class is not certain.
  package static let hints: Set<String> = Set(FailureClass.allCases.map(hint))

  package static let all: Set<String> = hints.union(FailureClass.allCases.map(of) + [unexplained])

  package static func of(_ known: FailureClass) -> String { "failure/" + known.rawValue }

  package static func hint(of known: FailureClass) -> String { "failure/perhaps/" + known.rawValue }
}
