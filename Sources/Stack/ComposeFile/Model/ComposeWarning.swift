/// Something in the project's files that was not understood or that compose would refuse.
package struct ComposeWarning: Hashable, Sendable, CustomStringConvertible {
  /// The category of a warning, which decides whether compose rejects the file.
  package enum Kind: String, CaseIterable, Sendable {
    /// Compose accepts it, but it is not read here, or is read differently.
    case notRead
    /// A variable that nothing sets; a check of its own reports it.
    case variable
    /// An env_file that is not there; a check of its own reports it.
    case fileMissing
    /// The file is not there, or no YAML.
    case unreadable
    case keyTwice, unknownKey, wrongType, wrongValue
    /// Another file or service that is named and is not there, or leads back to itself.
    case reference
    /// No service is in the files.
    case noServices
  }

  /// The path relative to the project.
  package var file: String
  /// 1-based; 1 when the whole file is meant.
  package var line: Int
  /// 1-based, in bytes; nil when the line is all that is known.
  package var column: Int?
  /// What is wrong: `imge is no key of a service`.
  package var problem: String
  /// What follows the problem in the message: `did you mean image?`.
  package var detail: String?
  package var kind: Kind = .notRead
  /// The correction, as a sentence; empty if there is none but the detail.
  package var remedy: String = ""
  /// The service that it is about; nil when it concerns the file.
  package var service: String?
  /// The word that was probably meant.
  package var wanted: String?
  /// Whether it is about an included file of a registry or a repository, which only compose reads.
  package var isOfRemoteFile: Bool = false
  /// Whether it is about a file that only compose reads, and that may declare further services.
  package var isOfUnreadFile: Bool = false

  package var message: String { problem + (detail.map { "; \($0)" } ?? "") }
}

extension ComposeProject {
  /// Whether an included file that was not read may declare further services, volumes or networks.
  package var mayDeclareMore: Bool { warnings.contains(where: \.isOfUnreadFile) }
}

extension ComposeWarning {
  /// A warning about a file as a whole.
  package init(file: String, message: String) { self.init(file: file, line: 1, problem: message) }

  init(
    at origin: SettingOrigin, kind: Kind, message: String, detail: String? = nil,
    remedy: String = "",
    service: String? = nil, wanted: String? = nil
  ) {
    self.init(
      file: origin.file, line: max(origin.line, 1), column: origin.column, problem: message,
      detail: detail,
      kind: kind, remedy: remedy, service: service, wanted: wanted)
  }

  package var description: String { "\(file):\(line): \(message)" }
}
