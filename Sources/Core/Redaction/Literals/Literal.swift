import Basics

/// A string, a comment, a setting's value or a word of a command, with what its position says.
struct Literal {
  enum Role {
    case value
    /// The name of a setting, a field or a command.
    case key
    /// A value that its position makes a name, such as that of a package to install.
    case name
    /// The argument of a call that writes a message.
    case message
    /// The argument of a call that logs in.
    case login
    case comment
  }

  var range: Range<Int>
  var role: Role
  /// The setting, variable or function that takes it.
  var key: ArraySlice<UInt8> = []
  /// The section or collection around that setting.
  var section: ArraySlice<UInt8> = []
}

extension ArraySlice<UInt8> {
  /// Whether the name of a list speaks for each of its items, as `hosts` does and `server` does not.
  var isPlural: Bool { last?.folded == UInt8(ascii: "s") }
}
