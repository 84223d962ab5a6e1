import StackModel
import Diagnosis

/// The `fix` or `check` of a rule: a sentence that may hold commands in backquotes.
///
/// ``Test a change before the restart: `docker compose -f {compose-file} run …` ``
struct ProductFix {
  /// Prose at even indices, backquoted text at odd ones.
  private let parts: [String]

  init(_ text: String) {
    parts = text.replacing("docker compose -f {compose-file}", with: "{compose}")
      .split(separator: "`", omittingEmptySubsequences: false).map(String.init)
  }

  /// The fix as one step.
  ///
  /// A compose command that ends the sentence becomes the step's command; one whose names are not
  /// known stays in the sentence, with capitals in their place.
  func step(_ scope: StepScope) -> Remedy.Step {
    let isLast = parts.count == 3 && parts[2].allSatisfy { ". ".contains($0) }
    if isLast, parts[0].hasSuffix(": "), parts[1].hasPrefix("{compose} "),
      let command = Self.command(parts[1], scope)
    {
      return Remedy.Step(StepText(String(parts[0].dropLast(2))).prose(scope), command: command)
    }
    return Remedy.Step(sentence(scope))
  }

  /// The text with its commands left in it, so that no script runs them.
  func sentence(_ scope: StepScope) -> String {
    guard scope.stack.site.usesCompose else { return sentenceWithoutCompose(scope) }
    let texts = parts.enumerated().map { index, part in
      index.isMultiple(of: 2)
        ? Self.prose(part, scope) : Self.command(part, scope) ?? Self.withCapitalNames(part)
    }
    return texts.joined(separator: "`")
  }

  /// The text with the commands of the engine in place of those of Compose.
  private func sentenceWithoutCompose(_ scope: StepScope) -> String {
    var needsOptions = false
    let texts = parts.enumerated().map { index, part -> String in
      guard !index.isMultiple(of: 2) else { return Self.prose(part, scope) }
      var template = part
      switch PlainCommand(part) {
      case .newContainer?: return "run it anew, with every volume that it has now"
      case .template(let plain)?:
        template = plain
        needsOptions = needsOptions || plain.contains(PlainCommand.ownOptions)
      case nil: break
      }
      return "`\(scope.command(template) ?? Self.withCapitalNames(template))`"
    }
    let text = texts.joined()
    guard needsOptions else { return text }
    return text + (text.hasSuffix(".") ? "" : ".")
      + " For \(PlainCommand.ownOptions), write the container's own -e and --network options."
  }

  private static func command(_ text: String, _ scope: StepScope) -> String? {
    let isKnown = !text.contains("{service}") || scope.service(as: nil)?.isComposed == true
    return isKnown ? scope.command(text) : nil
  }

  /// Prose with the blanks at its ends kept, which separate it from the backquotes.
  private static func prose(_ text: String, _ scope: StepScope) -> String {
    let filled = StepText(text).prose(scope)
    guard !filled.isEmpty else { return text }
    return (text.hasPrefix(" ") ? " " : "") + filled + (text.hasSuffix(" ") ? " " : "")
  }

  private static func withCapitalNames(_ command: String) -> String {
    StepText(command).parts.map { part in
      switch part {
      case .text(let text): text
      case .name(let name): name == "compose" ? "docker compose" : name.uppercased()
      }
    }.joined()
  }
}
