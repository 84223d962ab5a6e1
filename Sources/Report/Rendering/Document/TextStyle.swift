import Diagnosis
import Findings

/// The semantic style of text; colour never carries meaning alone.
///
/// The raw values are the classes of the HTML page.
package enum TextStyle: String, Sendable {
  case plain, strong, faint, bad, caution, good, note, added, removed

  /// The SGR parameters that draw it; nil for plain text.
  ///
  /// Only the 16 basic colours, so that the user's own palette decides about contrast.
  private var parameters: String? {
    switch self {
    case .plain: nil
    case .strong: "1"
    case .faint: "2"
    case .bad: "1;31"
    case .caution: "1;33"
    case .good: "1;32"
    case .note: "36"
    case .added: "32"
    case .removed: "31"
    }
  }

  /// The style of a diff line.
  static func ofDiff(_ line: String) -> TextStyle {
    switch line.first {
    case "+": .added
    case "-": .removed
    case "@": .note
    default: .plain
    }
  }

  /// Wraps the text in the style's escape sequences.
  func paint(_ text: String, usesColor: Bool) -> String {
    guard usesColor, !text.isEmpty, let parameters else { return text }
    return "\u{1b}[\(parameters)m\(text)\u{1b}[0m"
  }
}

extension Assessment.Verdict {
  var style: TextStyle {
    switch self {
    case .faulty: .bad
    case .recovered, .unknown: .caution
    case .healthy: .good
    }
  }
}

extension Confidence {
  var style: TextStyle { self == .confirmed ? .bad : self == .likely ? .caution : .note }
}

extension ServiceStatus.State {
  var style: TextStyle {
    switch self {
    case .failing, .stopped: .bad
    case .suspect, .blocked, .starting, .recovering: .caution
    case .recovered, .healthy, .completed: .good
    case .unknown: .faint
    }
  }
}

extension Severity {
  var style: TextStyle {
    switch self {
    case .error: .bad
    case .warning: .caution
    case .info, .neutral: .note
    }
  }
}
