import LogStream

/// A template as its search reads it: in one piece of memory, without reference counts.
final class TemplateSteps: @unchecked Sendable {
  /// A literal and the placeholder that follows it; the last step has a literal only.
  struct Step {
    let literal: ByteText
    let kind: PlaceholderKind
    let bytes: ByteSet
  }

  let steps: UnsafeMutableBufferPointer<Step>
  private let literals: UnsafeMutableRawBufferPointer

  init(_ literals: [[UInt8]], _ placeholders: [Template.Placeholder]) {
    self.literals = .allocate(byteCount: literals.reduce(0) { $0 + $1.count }, alignment: 1)
    steps = .allocate(capacity: literals.count)
    var start = 0
    for (index, literal) in literals.enumerated() {
      let copy = UnsafeMutableRawBufferPointer(
        rebasing: self.literals[start..<(start + literal.count)])
      literal.withUnsafeBytes { copy.copyMemory(from: $0) }
      start += literal.count
      let kind = index < placeholders.count ? placeholders[index].kind : .any
      steps.initializeElement(
        at: index, to: Step(literal: ByteText(.init(copy)), kind: kind, bytes: kind.bytes))
    }
  }

  deinit {
    steps.deallocate()
    literals.deallocate()
  }
}
