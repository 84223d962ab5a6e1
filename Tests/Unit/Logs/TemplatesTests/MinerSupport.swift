import Findings
import LogStream
@testable package import Templates

extension TemplateMiner {
  /// Counts a message given as text.
  @discardableResult
  mutating func add(_ message: String, at time: Timestamp? = nil) -> ShapeID {
    Array(message.utf8).withUnsafeBytes { add(ByteText($0), at: time) }
  }

  /// A miner that has counted messages.
  init(_ messages: [String]) {
    self.init()
    for message in messages { add(message) }
  }

  /// The text of the template of each kept shape.
  var templateTexts: [ShapeID: String] {
    let shapes = sketch.shapes
    return ShapeClustering.groups(of: shapes.map(\.text)).reduce(into: [:]) { texts, group in
      for member in group.members { texts[shapes[member].id] = group.text }
    }
  }

  /// The number of messages whose shapes were not kept.
  var leftOut: Int { sketch.shapes.reduce(messages) { $0 - $1.count } }
}

extension TemplateBaseline: Equatable {
  init(_ miner: TemplateMiner) { self.init(sketch: miner.sketch, contents: ShapeSketch()) }

  package static func == (left: TemplateBaseline, right: TemplateBaseline) -> Bool {
    func isSame(_ one: ShapeSketch, _ other: ShapeSketch) -> Bool {
      one.messages == other.messages && one.level == other.level && one.shapes == other.shapes
    }
    return isSame(left.sketch, right.sketch) && isSame(left.contents, right.contents)
  }
}
