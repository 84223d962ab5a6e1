import Matching
import Synchronization
import YAML

/// What is known of a signature before a line needs it.
///
/// A short run compares lines with few signatures, and to read all of them would be a third of its time.
final class ListedSignature: Sendable {
  let id: String
  let scope: Signature.Scope
  let ends: [String]
  /// The longest literal of each template of `match`, and of `sequence`.
  let literals: [[UInt8]]
  let sequenceLiterals: [[UInt8]]
  private let read: @Sendable () -> Signature
  /// Without a lock: threads ask for it at every match.
  private let made = AtomicLazyReference<CompiledSignature>()

  init(_ signature: Signature) {
    (id, scope, ends) = (signature.id, signature.scope, signature.ends)
    literals = signature.match.map(\.longestLiteral)
    sequenceLiterals = signature.sequence?.templates.map(\.longestLiteral) ?? []
    read = { signature }
  }

  /// Takes a built-in file, which was checked before.
  init(_ file: SignatureFile, _ document: PackedYAML) {
    id = file.id
    scope = document["in"].flatMap { Signature.Scope(rawValue: $0.scalar) } ?? .message
    ends = document["ends"]?.scalars ?? []
    literals = Self.literals(document["match"])
    sequenceLiterals = Self.literals(document["sequence"].flatMap { $0["then"] ?? $0["without"] })
    read = {
      var problems: [PatternProblem] = []
      return file.readForMatching(problems: &problems) ?? Signature(unread: file.id)
    }
  }

  var compiled: CompiledSignature { made.load() ?? made.storeIfNil(CompiledSignature(read())) }

  private static func literals(_ templates: PackedYAML?) -> [[UInt8]] {
    guard let templates else { return [] }
    let items = templates.items
    return (items.isEmpty ? [templates] : items).map { $0.withScalar(longestLiteral) }
  }

  /// As `Template.longestLiteral`, without making the template unless it has a doubled brace.
  private static func longestLiteral(_ text: UnsafeRawBufferPointer) -> [UInt8] {
    var start = text.first == UInt8(ascii: "^") ? 1 : 0
    let end = max(start, text.count - (text.last == UInt8(ascii: "$") ? 1 : 0))
    var longest = 0..<0
    for at in start..<end where text[at] == UInt8(ascii: "{") || text[at] == UInt8(ascii: "}") {
      if at + 1 < end, text[at + 1] == text[at] {
        return (try? Template(String(decoding: text, as: UTF8.self)))?.longestLiteral ?? []
      }
      if text[at] == UInt8(ascii: "{"), at - start > longest.count { longest = start..<at }
      start = at + 1
    }
    return Array(text[end - start > longest.count ? start..<end : longest])
  }
}
