import BuiltInPatterns
import Diagnosis

/// A variable whose name says that it turns a protection off, such as `ALLOW_EMPTY_PASSWORD`.
struct ExemptingVariable {
  private let name: String

  private static let parts = BuiltInPatterns.words("advice/exempting-variables")

  /// Nil for any other name.
  init?(_ name: String) {
    let words = "_\(name.lowercased())_"
    guard Self.parts.contains(where: { part in words.contains("_\(part)_") }) else { return nil }
    self.name = name
  }

  /// Adds a warning to a remedy that tells the user to set it.
  func addDanger(to remedy: inout Remedy) {
    guard remedy.steps.first?.task.contains(name) == true else { return }
    let warning =
      "Judging by its name, \(name) turns a protection off. Set it only if you want that; "
      + "otherwise set up the login or certificate that the program expects."
    remedy.caution = [warning, remedy.caution].compactMap(\.self).joined(separator: " ")
  }
}
