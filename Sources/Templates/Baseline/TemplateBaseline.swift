/// The shapes of a healthy run, with counts, times and field forms, to compare later runs with.
///
/// It keeps no sample of a message, so a value that was masked is not in it. Bounds as
/// `TemplateMiner`.
package struct TemplateBaseline: Equatable, Sendable {
  private(set) var sketch: ShapeSketch
  /// The field forms, as rows (`ContentRow`).
  private(set) var contents = ShapeSketch()

  /// Creates the baseline of a run; linear in its shapes and rows.
  package init(_ mined: MinedLines) {
    self.init(mined.messages.miner)
    contents = mined.contents.miner.sketch
    contents.forgetSamples()
  }

  /// Creates the baseline of a miner's messages; linear in its shapes.
  package init(_ miner: TemplateMiner) {
    var sketch = miner.sketch
    sketch.forgetSamples()
    self.sketch = sketch
  }

  init(sketch: ShapeSketch, contents: ShapeSketch) {
    self.sketch = sketch
    self.contents = contents
  }

  /// All messages that were counted.
  package var messages: Int { sketch.messages }

  /// The number of shapes, at most 16384.
  package var shapeCount: Int { sketch.count }

  /// Merges the baseline of another run.
  package mutating func merge(_ other: TemplateBaseline) {
    sketch.merge(other.sketch)
    contents.merge(other.contents)
  }

  package static func == (left: TemplateBaseline, right: TemplateBaseline) -> Bool {
    left.sketch.isSame(as: right.sketch) && left.contents.isSame(as: right.contents)
  }
}
