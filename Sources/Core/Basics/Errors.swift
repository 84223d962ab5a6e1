/// A failure that callers only show, and do not tell apart.
package struct PlainError: Error, CustomStringConvertible {
  package let reason: String

  package init(_ reason: String) { self.reason = reason }

  package var description: String { reason }
}

/// A mistake in what the user asked for; a command ends with status 2.
package struct InvalidRequest: Error {
  package let reason: String

  package init(_ reason: String) { self.reason = reason }
}
