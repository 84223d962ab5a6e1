package import Docker
package import EvidenceFiles
package import LogStream
package import Redaction

/// Where the evidence of an analysis comes from.
package enum EvidenceSource: Sendable {
  /// A file, a folder or a bundle; `-` is standard input.
  case path(String)
  case collected(CollectedStack)

  /// Whether it is only a folder that may be the project of the other sources.
  package var isDoubtful: Bool {
    if case .collected(let stack) = self { stack.project?.isInDoubt == true } else { false }
  }

  var isPath: Bool { if case .path = self { true } else { false } }

  /// What messages call it.
  package var name: String {
    switch self {
    case .path(let path): path
    case .collected(let stack): stack.name
    }
  }

  /// Lists its files.
  package func tree(limits: EvidenceTree.Limits = .init()) throws(LogStreamError) -> EvidenceTree {
    switch self {
    case .path(let path): try EvidenceTree(path: path, limits: limits)
    case .collected(let stack):
      EvidenceTree(members: stack.members.map { ($0.name, $0.bytes) }, limits: limits)
    }
  }
}

/// The evidence of a running stack, in memory: the members of its bundle, and what is parsed of them.
package struct CollectedStack: Sendable {
  /// What a member holds, as far as the collection knows.
  package enum Content: Sendable {
    /// A file of the project or a response of a node, which is recognised as in a saved bundle.
    case unknown
    case kind(EvidenceKind)
    case containers([ContainerInspection])
    case checks([ContainerCheck])
    /// The log of one container, with its analysis if that was made while the log arrived.
    case log(LogPart?)
    /// The log of one container, which the engine delivers when it is read.
    case unreadLog(RepeatableStream)
  }

  /// One file of the bundle.
  package struct Member: Sendable {
    package let name: String
    package var bytes: [UInt8]
    /// What the bytes were read as, before any redaction.
    let content: Content
    /// Why the member is incomplete or missing.
    package var problem: String?
    /// Bytes of the source before older ones were left out; nil where it is whole.
    package let total: Int?
    /// Whether all of it is a secret, such as a password file.
    package let isSecret: Bool

    package init(
      name: String, bytes: [UInt8], content: Content = .unknown, problem: String? = nil,
      total: Int? = nil, isSecret: Bool = false
    ) {
      (self.name, self.bytes, self.content) = (name, bytes, content)
      (self.problem, self.total, self.isSecret) = (problem, total, isSecret)
    }
  }

  /// What messages call the stack.
  package let name: String
  package var members: [Member]
  /// One message for each member that could not be read.
  package let problems: [String]
  /// One message for each log that is cut or may have been missed; only `view` collects them.
  package var gaps: [String] = []
  /// The log files in mounts that this user can read, with their services.
  package var mountedLogs: [(path: String, service: String)] = []
  /// The earlier texts of changed files; a log may still hold their secrets.
  package var formerTexts: [String] = []
  /// The secrets of those texts of which a good state has only hashes.
  package var formerSecrets: HashedSecrets?
  /// Tells the collector which services work and fail, so that it can keep that; returns its notes.
  package var remember:
    (@Sendable (_ working: [String], _ failing: [String], _ isWell: Bool) -> [String])?
  /// For the project of saved logs: the service of each log whose lines name none, by its path.
  package var logOwners: [String: String] = [:]
  /// The project's folder; a stack with a doubt about that has no members.
  package var project: LocalProject?

  package init(name: String, members: [Member], problems: [String]) {
    (self.name, self.members, self.problems) = (name, members, problems)
  }
}

extension CollectedStack.Content {
  /// Nil if the member has to be recognised.
  package var kind: EvidenceKind? {
    switch self {
    case .unknown: nil
    case .kind(let kind): kind
    case .containers: .inspect
    case .checks: .checks
    case .log, .unreadLog: .log
    }
  }
}

extension EvidenceSource {
  /// What is known of each file, by its path; as in an archive, the last of one path counts.
  package var contents: [String: CollectedStack.Content] {
    guard case .collected(let stack) = self else { return [:] }
    var contents: [String: CollectedStack.Content] = [:]
    for member in stack.members {
      let isUnread = if case .unreadLog = member.content { true } else { false }
      contents[member.name] = member.bytes.isEmpty && !isUnread ? .unknown : member.content
    }
    return contents
  }
}
