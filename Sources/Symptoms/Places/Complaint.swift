package import Findings

/// What a program says is wrong: the query of a search.
package struct Complaint: Sendable {
  package var text: String
  /// The lines around it, where many programs put the position or the rejected text.
  package var context: [String]
  /// Nil unless the wording is a known one.
  package var failureClass: FailureClass?
  /// Whether the program ends with it, so that its words are not those of a client.
  package var isFatal: Bool = false

  package init(_ text: String, context: [String] = [], failureClass: FailureClass? = nil) {
    (self.text, self.context, self.failureClass) = (text, context, failureClass)
  }

  /// Whether it calls some word wrong or missing, or names the line of a file.
  package var blamesText: Bool {
    Term.all(in: text).contains { $0.blame != nil }
      || !Position.all(in: text) { _ in false }.isEmpty
  }

  /// Whether the text of a setting may be the fault, as opposed to a peer, the disk or the data.
  var mayBeOfSettings: Bool {
    [nil, .settingInvalid, .settingMissing, .startCommandBroken].contains(failureClass)
  }

  var isOfFiles: Bool {
    [.pathNotPermitted, .fileMissing, .diskFull, .dataVersion, .dataDamaged, .dataLocked]
      .contains(failureClass)
  }

  var isLoginFailure: Bool {
    failureClass.map { $0 == .wrongCredentials }
      ?? says(
        "authentication failed", "login failed", "password doesn't match", "password mismatch")
  }

  var isOfAddress: Bool {
    [.connectionRefused, .nameNotResolved, .peerUnreachable].contains(failureClass)
  }

  /// Whether the text or its context has one of these lower-case phrases.
  func says(_ phrases: String...) -> Bool {
    ([text] + context).map { $0.lowercased() }.contains { line in
      phrases.contains { line.contains($0) }
    }
  }
}
