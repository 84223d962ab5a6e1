import Basics
package import Findings

/// One setting of a Weaviate node as the server reads it: a flag overrides the environment.
package struct WeaviateSetting {
  /// The environment variable's name.
  package var variable: String
  package var text: String
  package var evidence: Evidence
  /// Whether it is set on the command line, where a change of the environment has no effect.
  package var isFlag: Bool
}

extension WeaviateSetting {
  /// Whether Weaviate reads it as true; any other value is false, without an error.
  package var isTrue: Bool { ["on", "enabled", "1", "true"].contains(text.lowercased()) }

  /// A list as Weaviate splits it: at commas, without trimming blanks.
  package var list: [String] {
    text.split(separator: ",", omittingEmptySubsequences: false).prefix(256).map(String.init)
  }

  /// The entries without spaces around them, and without empty ones.
  package var trimmedList: [String] {
    list.map { String($0.trimming { $0 == " " }) }.filter { !$0.isEmpty }
  }
}
