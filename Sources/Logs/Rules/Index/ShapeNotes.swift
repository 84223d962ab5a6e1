/// Where the main line of a record may have a request.
package struct RequestLayout: Sendable {
  /// The offsets of the text between the quotes of `[time] "request" status`.
  package let quoted: Range<Int>?
  /// Whether one of its words is an HTTP method.
  package let hasMethod: Bool
  /// Whether it has the form in which an error of nginx names the request.
  package let citesRequest: Bool

  package init(quoted: Range<Int>?, hasMethod: Bool, citesRequest: Bool) {
    (self.quoted, self.hasMethod, self.citesRequest) = (quoted, hasMethod, citesRequest)
  }
}

/// What the readers of a record have found out that holds for all records of its shape.
package struct ShapeNotes: Sendable {
  /// Whether the shape has ids, whose letters differ between its records.
  package internal(set) var hasIDs: Bool = false
  /// The kind of the message at these offsets.
  package var kind: (message: Range<Int>, value: UInt64)?
  /// Nil until a record of the shape has been searched for a request.
  package var request: RequestLayout?
  /// Where a line of free form has its fields; nil until two records of the shape have been read.
  package var words: [WordStep]?
}
