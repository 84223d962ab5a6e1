import BuiltInPatterns
import Diagnosis
import Findings
import StackModel

/// What an edit does, as the table of consent tells edits apart.
///
/// Nobody can know which line of a stranger's configuration protects something. So the table lists
/// what `--yes` allows, and any other edit is asked.
enum EditKind {
  /// Changes how a target is reached, or corrects syntax or a spelling.
  case keepsTarget
  case raisesLimit
  /// Leads to other data or rights, or lets others connect; the text names both possibilities.
  case changesTarget(String)
  /// Changes a setting that holds no data and protects nothing; the text says what else follows.
  case harmless(String)
  case unlisted

  private static let mayBeMeant: String =
    "The setting that this fix changes may be intentional. Check that first."

  /// Nil for an edit that `--yes` covers.
  var concern: RemedyEffect.Concern? {
    switch self {
    case .keepsTarget, .raisesLimit: nil
    case .changesTarget(let possibilities): RemedyEffect.Concern(possibilities)
    case .harmless(let consequence): RemedyEffect.Concern(note: consequence)
    case .unlisted: RemedyEffect.Concern(Self.mayBeMeant)
    }
  }
}

extension EditKind {
  /// The settings that say only when and how a service is reached.
  private static let routes = ["healthcheck", "depends_on", "extra_hosts"]
  /// The settings that neither hold data nor protect anything.
  private static let harmlessKeys: [String] = BuiltInPatterns.words("edits/harmless-keys")

  /// The kind of the setting changes that a cause file asks for.
  init(_ changes: [SettingChange], for cause: FoundCause) {
    let changesOnlyRoutes = changes.allSatisfy { Self.routes.contains(where: $0.path.hasPrefix) }
    if [.limitReached, .outOfMemory].contains(cause.failureClass) {
      self = .raisesLimit
    } else if changesOnlyRoutes || cause.group == .weaviate {
      // The causes of Weaviate write only what its release demands of a node.
      self = .keepsTarget
    } else {
      // A new host port keeps the address that the old one was bound to.
      let keys =
        Self.routes + Self.harmlessKeys + (cause.failureClass == .portTaken ? ["ports"] : [])
      let isHarmless = changes.allSatisfy { change in keys.contains(where: change.path.hasPrefix) }
      self = isHarmless ? .harmless(Self.mayBeMeant) : .unlisted
    }
  }

  /// The kind of an edit that leads a setting to the open port; nil if the closed one is meant.
  init?(
    moving origin: PortIntent.Origin, of service: String, from closed: Int, to open: Int,
    in model: Stack
  ) {
    switch model.intent(of: origin, in: service, closed: closed, open: [open]) {
    case .openPort: self = .keepsTarget
    case .closedPort: return nil
    case .unclear:
      self = .changesTarget(
        "\(service) may have failed to open port \(closed), and \(open) may be a private one. "
          + "Use \(open) only if it is the port for clients.")
    }
  }

  /// The kind of an edit that replaces the name of something by a similar one that exists.
  init(renaming wrong: String, to right: String) {
    self =
      Spelling.isTypingError(wrong, for: right)
      ? .keepsTarget
      : .changesTarget(
        "\(wrong) may be intentional rather than a misspelling of \(right). If so, provide \(wrong) instead."
      )
  }
}
