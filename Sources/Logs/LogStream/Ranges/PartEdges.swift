/// The state at the boundaries of a log part, used to detect records that span two parts.
package struct PartEdges: Sendable {
  /// The first line of a container in the part, if it has no header.
  struct Start: Sendable {
    /// Empty for lines without a name.
    var container: String
    /// Nil for one that is too long to be kept.
    var line: [UInt8]?
    var isAfterBlank: Bool
  }

  /// The record that a container's next line may continue.
  struct OpenRecord: Sendable {
    var state: TraceState
    var indent: Int
    var hasHeader: Bool
    var level: Level?
    var lineCount: Int
    var heldLines: Int
    /// Nil for one that is too long to be kept.
    var firstLine: [UInt8]?
    /// Whether held lines or pieces of a line are pending.
    var isTorn: Bool

    /// An empty line ends all but a trace, and an error that its exception may follow.
    var endsAtBlank: Bool { state == .none && !TraceRules.awaitsException(level) }
  }

  /// A container's traces that may span a boundary with another stream's lines in their middle.
  struct Traces: Sendable {
    var resumed: Set<TraceState>
    var open: Set<TraceState>
    /// Whether its lines are so few that all may lie within an earlier trace.
    var mayInterrupt: Bool
  }

  var traces: [String: Traces] = [:]
  /// The first lines that may continue a record, in input order.
  var starts: [Start] = []
  /// The open record of each container that wrote anything; nil if none was open.
  var open: [String: OpenRecord?] = [:]

  /// Containers that wrote nothing but empty lines.
  var blank: [String] = []

  /// The maximum length of a kept line, and the maximum number of starts.
  static let maxLineLength = 4096
  static let maxStarts = 4096

  /// Creates the edges of an empty part.
  package init() {}

  /// The first container whose first line may continue a record; empty if it has no name.
  package var unsureStart: String? { starts.first?.container }

  /// Appends the edges of the next part.
  ///
  /// - Returns: Whether all records of that part begin in it; if not, both must be read as one.
  package mutating func append(_ next: PartEdges) -> Bool {
    var isSeparate =
      next.starts.count < Self.maxStarts && !next.starts.contains { mayContinue($0) }
      && !next.open.keys.contains { (open[$0] ?? nil)?.isTorn == true }
    for (container, var later) in next.traces {
      let earlier = traces[container]?.open ?? []
      if !earlier.isDisjoint(with: later.resumed) { isSeparate = false }
      if later.mayInterrupt { later.open.formUnion(earlier) }
      traces[container] = later
    }
    for container in next.blank {
      guard let before = open[container] ?? nil else { continue }
      if before.endsAtBlank {
        open[container] = .some(nil)
      } else {
        open[container]??.isTorn = true
      }
    }
    open.merge(next.open) { _, later in later }
    return isSeparate
  }

  private func mayContinue(_ start: Start) -> Bool {
    guard let before = open[start.container] ?? nil else { return false }
    guard !before.isTorn, let line = start.line, let first = before.firstLine else { return true }
    if start.isAfterBlank { return !before.endsAtBlank }
    return first.withUnsafeBytes { first in
      let context = TraceContext(
        state: before.state, indent: before.indent, hasHeader: before.hasHeader,
        level: before.level, lineCount: before.lineCount, heldLines: before.heldLines,
        holdsText: false, firstLine: ByteText(first))
      return line.withUnsafeBytes { line in
        if case .starts = TraceRules.classify(ByteText(line), after: context) {
          false
        } else {
          true
        }
      }
    }
  }
}

extension PartEdges.OpenRecord {
  /// The open record of a container; nil if none is pending.
  init?(_ container: ContainerLines) {
    guard container.origin != nil || container.hasPieces else { return nil }
    let context = container.context
    let isShort = context.firstLine.count <= PartEdges.maxLineLength
    self.init(
      state: context.state, indent: context.indent, hasHeader: context.hasHeader,
      level: context.level, lineCount: context.lineCount, heldLines: context.heldLines,
      firstLine: isShort ? context.firstLine.withBytes { Array($0) } : nil,
      isTorn: context.holdsText || container.hasPieces)
  }
}
