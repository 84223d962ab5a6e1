import Basics

/// The text in which the errors of one service are looked up.
package struct SearchedSettings {
  /// One line of a compose file, an env file or a mounted file.
  package struct Line {
    package let file: String
    /// 1-based.
    package let number: Int
    package let text: String
    package let owner: Owner

    package init(file: String, number: Int, text: String, owner: Owner = .service) {
      (self.file, self.number, self.text, self.owner) = (file, number, text, owner)
    }

    package var isComment: Bool {
      let start = text.utf8.drop(while: \.isBlank)
      return start.isEmpty
        || ["#", ";", "//", "<!--", "-- "].contains { start.starts(with: $0.utf8) }
    }
  }

  /// Whose setting a line is, in the order of the search.
  package enum Owner {
    case service
    /// A server of the service; also the labels of any service, which a proxy reads.
    case server
    /// It only shows how the stack spells a word.
    case other
  }

  package var lines: [Line] = []
  /// The path in the container of each mounted file that `lines` has, by its path in the input.
  package var targets: [String: String] = [:]
  /// The service's mounts.
  package var mounts: [(target: String, line: Line)] = []
  /// The variables that the service's settings use; no definition means that compose found none.
  package var variables: [(name: String, use: Line, definition: Line?)] = []
  /// The file from which compose takes variables, and its lines that nothing uses.
  package var environment: (file: String, unused: [Line]) = (".env", [])
  /// The items of its command that hold several words, and that no shell splits.
  package var joinedArguments: [String] = []
  /// The words that any run may log, such as the name of the program.
  package var ordinaryWords: Set<String> = []

  package init() {}
}
