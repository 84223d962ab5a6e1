package import Findings
package import LogStream

/// Mines the templates of any number of messages in one pass and bounded memory.
///
/// While reading it keeps the *shapes* of the messages: their text with `<*>` for numbers, ids,
/// addresses, paths and dates. Clustering shapes into templates is a pure function of the shapes, done
/// by `templates()`. Order, and how the messages were split between miners that are merged, do not
/// matter: the result is the same to the byte.
///
/// Bounds: all shapes are kept up to 5461 of them, and at most 16384 in all, each of at most 643 bytes,
/// below 24 MB; of a message the first 4096 bytes count. Beyond that a part of the shapes, chosen by
/// hash and evenly over kinds of messages, is kept with exact counts, still whatever the order.
package struct TemplateMiner: Sendable {
  private var writer = ShapeWriter()
  private(set) var sketch = ShapeSketch()

  package init() {}

  /// Counts the message of one record.
  ///
  /// Cost: linear in the first 4096 bytes; allocates only when the shape is new.
  @discardableResult
  package mutating func add(_ message: ByteText, at time: Timestamp? = nil) -> ShapeID {
    writer.write(message)
    return sketch.add(writer.bytes, at: time)
  }

  /// Counts a message under a given shape text.
  mutating func add(shape: [UInt8], at time: Timestamp?) -> ShapeID {
    sketch.add(shape, at: time)
  }

  /// The shape of the message that was counted last.
  var lastShape: [UInt8] { writer.bytes }

  /// Adds what another miner counted; cost as its number of shapes.
  package mutating func merge(_ other: TemplateMiner) {
    sketch.merge(other.sketch)
  }

  /// All messages that were counted.
  package var messages: Int { sketch.messages }

  /// The templates of all kept shapes: the most frequent first, then in order of their texts.
  ///
  /// Cost: shapes × tokens, a few times over: about 20 ms for a thousand shapes, below 2 s at the bounds.
  package func templates() -> [MinedTemplate] {
    let shapes = sketch.shapes
    let templates = ShapeClustering.groups(of: shapes.map(\.text)).map { group in
      let all = group.members.map { shapes[$0] }.merged
      return MinedTemplate(
        text: group.text, count: all?.count ?? 0, first: all?.first, last: all?.last)
    }
    return templates.sorted { ($1.count, $0.text) < ($0.count, $1.text) }
  }
}
