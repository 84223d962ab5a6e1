import Basics

/// A required syntax for a string value.
package enum TextForm: Sendable {
  case wholeNumber, duration, size, flag
  /// The name of a container.
  case containerName

  func takes(_ text: String) -> Bool {
    switch self {
    case .wholeNumber: Int(text) != nil
    case .duration: TimeSpan.duration(text) != nil
    case .size: ByteSize.bytes(text) != nil
    case .flag: ServiceDecoder.flag(text) != nil
    case .containerName:
      text.utf8.count > 1 && Self.isName(text)
        && text.utf8.first.map { !"_.-".utf8.contains($0) } ?? false
    }
  }

  /// Whether a text may name a service, a volume or a network.
  static func isName(_ text: String) -> Bool {
    !text.isEmpty && text.allSatisfy { $0.isAlphanumeric(or: "_.-") }
  }

  /// What a value without quotes may be.
  var plain: Set<ValueShape.Plain> {
    switch self {
    case .wholeNumber, .size: [.number]
    case .flag: [.flag]
    case .duration, .containerName: []
    }
  }

  /// A description for messages.
  var phrase: String {
    switch self {
    case .wholeNumber: "a whole number"
    case .duration: "a duration such as 1m30s"
    case .size: "a size such as 64m"
    case .flag: "true or false"
    case .containerName: "a name of two or more letters, digits, dots, dashes and underscores"
    }
  }
}
