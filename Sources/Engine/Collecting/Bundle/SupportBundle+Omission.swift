extension SupportBundle {
  /// A mounted file that a bundle leaves out; the manifest lists it.
  package struct Omission: Encodable, Equatable, Sendable {
    enum Reason: String, Encodable, Sendable {
      case data
      /// The file is an SQL script, and only its rows are left out.
      case rows
      /// Git ignores it, or its name is that of a secret.
      case withheld
    }

    let name: String
    let reason: Reason

    /// The line that tells the user.
    package var sentence: String {
      switch reason {
      case .data: "left out \(name), which may hold data"
      case .rows: "left out the rows that \(name) inserts"
      case .withheld: "left out \(name), which git ignores or which may hold a secret"
      }
    }
  }
}
