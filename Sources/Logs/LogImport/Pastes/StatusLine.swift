import BuiltInPatterns
package import LogStream

/// A line that compose or the engine's client prints between the lines of containers.
package enum StatusLine {
  /// Progress of creating, pulling, starting or stopping; no sign of a fault.
  case progress
  /// An error or a warning that may say why a container does not start.
  case message
  /// A step of an image build.
  case build

  private static let maxLineBytes = 4000

  private static let objects = Set(BuiltInPatterns.words("status/objects").map { $0[...] })
  private static let states = Set(BuiltInPatterns.words("status/states").map { $0[...] })
  private static let progressStarts = BuiltInPatterns.words("status/progress-starts")
  private static let harmlessWarnings = BuiltInPatterns.words("status/harmless-warnings")
  private static let messageStarts = BuiltInPatterns.words("status/message-starts")
  /// Parts of the further lines of an engine's message.
  private static let continuations = BuiltInPatterns.words("status/continuations")
  private static let layerStates = BuiltInPatterns.words("status/layer-states")

  /// Classifies a line without a prefix.
  ///
  /// Forms that programs print as well (`Starting web ...`, `ERROR: …`) count only if `isExpected`.
  init?(_ line: ByteText, isExpected: Bool) {
    guard line.count <= Self.maxLineBytes, line.byte(0) != UInt8(ascii: "{"),
      InstantParser.dateTime(line, at: 0) == nil
    else { return nil }
    // Spinners and check marks precede the text.
    let text = line.string.drop { $0 == " " || !$0.isASCII }
    let words = text.split(separator: " ", maxSplits: 4)
    guard let status = Self.certain(text, words) ?? (isExpected ? Self.likely(text, words) : nil)
    else { return nil }
    self = status
  }

  /// Whether a line is among the first of a build, by BuildKit, Buildah or the earlier builder.
  package static func beginsBuild(_ line: ByteText) -> Bool {
    line.hasPrefix("Step 1/") && line.contains(" : ") || line.hasPrefix("#1 [")
      || line.hasPrefix("#0 building with ") || beginsBuildah(line)
  }

  /// `STEP 1/4: FROM debian`, which may follow the number of its stage.
  private static func beginsBuildah(_ line: ByteText) -> Bool {
    (line.hasPrefix("STEP 1/") || line.hasPrefix("[1/")) && line.contains(": FROM ")
  }

  /// Whether some lines are the start of a build's output, behind any warnings and progress of Compose.
  ///
  /// With `--progress quiet`, that output is only the quoted Dockerfile and the error.
  static func areStartOfBuild(_ lines: [ByteText]) -> Bool {
    let first = lines.drop { line in StatusLine(line, isExpected: false) != nil }.prefix(8)
    let quotesDockerfile = first.contains { line in line.contains(" | >>> ") }
    return quotesDockerfile || first.contains(where: beginsBuild)
  }

  /// Forms that only compose and the engine print: ` Container shop-web-1  Started`.
  private static func certain(_ text: Substring, _ words: [Substring]) -> StatusLine? {
    guard words.count >= 2 else { return nil }
    if words.count >= 3, objects.contains(words[0]) {
      if words[2] == "Error" { return .message }
      if states.contains(words[2]) { return .progress }
    }
    if words[0] == "[+]", words.count >= 3, words[2].first?.isNumber == true { return .progress }
    if progressStarts.contains(where: text.hasPrefix) { return .progress }
    // A pull is the first thing that compose 2 and 1 print: ` web Pulling`, `Pulling web (nginx)...`.
    if words.count == 2 && words[1] == "Pulling" && words[0].first?.isUppercase == false
      || words.count == 3 && words[0] == "Pulling" && words[2].hasSuffix(")...")
    {
      return .progress
    }
    if messageStarts.contains(where: text.hasPrefix)
      || text.hasPrefix("service \"") && text.contains("\" didn't complete successfully")
    {
      return .message
    }
    // `WARN[0000] The "SMTP_PASSWORD" variable is not set. Defaulting to a blank string.`
    if ["WARN", "time=", "w ", "v "].contains(where: text.hasPrefix) {
      if harmlessWarnings.contains(where: text.contains) { return .progress }
      if text.contains("variable is not set. Defaulting to") { return .message }
    }
    return isOfComposeV1(words) && words[1].contains("_") && words[1].last?.isNumber == true
      ? .progress : nil
  }

  /// `Creating shop_db_1 ... done` of docker-compose 1.
  private static func isOfComposeV1(_ words: [Substring]) -> Bool {
    (3...4).contains(words.count) && words[2] == "..."
      && (states.contains(words[0]) || words[0] == "Recreating")
  }

  /// Forms that a program may print, too: `Step 1/4 : FROM python:3.11-slim`, `0a1b2c3d4e5f Pull complete`.
  private static func likely(_ text: Substring, _ words: [Substring]) -> StatusLine? {
    if continuations.contains(where: text.contains) { return .message }
    guard let first = words.first else { return nil }
    if first == "canceled" { return .progress }
    guard words.count >= 2 else { return nil }
    let rest = text[words[1].startIndex...]
    if first.first == "#" && first.dropFirst().first?.isNumber == true || first == "=>"
      || first == "Step" && words[1].contains("/") || text.hasPrefix("Sending build context")
    {
      return .build
    }
    if first.prefix(while: \.isHexDigit).count == 12, layerStates.contains(where: rest.hasPrefix) {
      return .progress
    }
    let isPull =
      ["Pulling", "Pulled", "Built", "Skipped", "Interrupted"].contains(words[1])
      || words.count >= 3 && words[2] == "layers"
      || first == "Pulling" && text.hasSuffix("...") || first == "Building" && words.count == 2
    if isPull || isOfComposeV1(words) || rest == "is up-to-date" { return .progress }
    return words[1] == "Error" && first.first?.isLowercase == true || first.hasPrefix("WARN[")
      ? .message : nil
  }
}
