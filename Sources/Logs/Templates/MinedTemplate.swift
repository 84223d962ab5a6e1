package import Findings

/// A template: the messages that one log statement appears to write.
package struct MinedTemplate: Equatable, Sendable {
  /// The message with `<*>` for its variable parts, control characters excluded.
  package let text: String
  /// How many messages it has; those of dropped shapes are not in it.
  package let count: Int
  /// The time of the first message by the clock, nil if none had a time.
  package let first: Timestamp?
  /// The time of the last message by the clock, nil if none had a time.
  package let last: Timestamp?
}

/// The templates of a miner at one moment.
package struct MinedTemplates: Sendable {
  /// The most frequent first, then in order of their texts.
  package let all: [MinedTemplate]
  /// All messages, those of dropped shapes too.
  package let messages: Int
  private let indexByShape: [ShapeID: Int]

  /// The template for an id from `TemplateMiner.add`; nil if its shape was dropped.
  package func template(of id: ShapeID) -> MinedTemplate? {
    indexByShape[id].map { all[$0] }
  }

  init(shapes: [MessageShape], messages: Int) {
    let groups = ShapeClustering.groups(of: shapes.map(\.text))
    let mined = groups.map { group in
      let all = group.members.map { shapes[$0] }.merged
      let template = MinedTemplate(
        text: group.text, count: all?.count ?? 0, first: all?.first, last: all?.last)
      return (template: template, members: group.members)
    }.sorted { left, right in
      if left.template.count != right.template.count {
        return left.template.count > right.template.count
      }
      return left.template.text < right.template.text
    }
    var indexByShape: [ShapeID: Int] = [:]
    for (index, group) in mined.enumerated() {
      for member in group.members { indexByShape[shapes[member].id] = index }
    }
    all = mined.map(\.template)
    self.messages = messages
    self.indexByShape = indexByShape
  }
}
