/// The error that a record reports; its texts are bounded and not yet redacted.
package struct LoggedError: Equatable, Sendable, Codable {
  /// The type of the innermost exception, without its package; nil for a plain message.
  package var type: String?
  package var message: String
  /// The exceptions around it and the logger's own message, from the inside out.
  package var outer: [String]
  /// The innermost frame outside of runtimes and libraries.
  package var frame: StackFrame?

  package init(type: String? = nil, message: String, outer: [String] = [], frame: StackFrame? = nil)
  {
    self.type = type
    self.message = message
    self.outer = outer
    self.frame = frame
  }

  /// The type and the message: `KeyError: 'shipping'`.
  package var text: String {
    guard let type else { return message }
    return message.isEmpty ? type : "\(type): \(message)"
  }
}

/// One place in source code that a stack trace or an interpreter's error names.
package struct StackFrame: Hashable, Sendable, Codable {
  /// As logged; for Java and its relatives, the package's folders and the file.
  package var path: String
  /// 1-based.
  package var line: Int
  /// The source line, where the trace quotes it.
  package var text: String?

  package init(path: String, line: Int) { (self.path, self.line) = (path, line) }

  /// The path and the line: `/app/shop.py:9`.
  package var place: String { "\(path):\(line)" }
}
