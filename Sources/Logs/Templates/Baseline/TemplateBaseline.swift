/// The shapes of a healthy run, with counts, times and field forms, to compare later runs with.
///
/// It keeps no message, so a value that was masked is not in it. Bounds as `TemplateMiner`.
package struct TemplateBaseline: Sendable {
  var sketch: ShapeSketch
  /// The field forms, as rows (`ContentRow`).
  var contents: ShapeSketch

  /// All messages that were counted.
  package var messages: Int { sketch.messages }

  /// Merges the baseline of another run.
  package mutating func merge(_ other: TemplateBaseline) {
    sketch.merge(other.sketch)
    contents.merge(other.contents)
  }
}

extension TemplateBaseline {
  /// Creates the baseline of a run.
  package init(_ mined: MinedLines) {
    self.init(sketch: mined.messages.miner.sketch, contents: mined.contents.miner.sketch)
  }
}
