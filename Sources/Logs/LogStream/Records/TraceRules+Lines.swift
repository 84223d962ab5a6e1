import Basics

/// The shapes of the lines of a trace, for each language.
extension TraceRules {
  /// Whether a line has the mark that npm repeats on each line of an error.
  static func hasNPMPrefix(_ line: ByteText) -> Bool {
    line.hasPrefix("npm error") || line.hasPrefix("npm ERR!")
  }

  /// Whether a line is a frame of Java, Node or .NET: `    at f (a.js:1:1)`.
  static func isJavaFrame(_ line: ByteText) -> Bool {
    let indent = line.skippingBlanks(from: 0)
    return indent > 0 && (line.hasPrefix("at ", at: indent) || line.hasPrefix("... ", at: indent))
  }

  /// Whether a line is only a frame of Ruby: `app/cart.rb:10:in 'total'`.
  static func isRubyFrame(_ line: ByteText) -> Bool {
    line.hasSuffix("'") && line.contains(":in ") && !line.contains("': ")
  }

  /// Whether a line has the tag with which Rails ended an error's header, or is a function in zap's trace.
  static func isPartOfError(_ line: ByteText, _ header: ByteText) -> Bool {
    if line.hasPrefix("["), header.hasPrefix(", [", at: 1) {
      return header.firstIndex(of: line.prefix(before: "]")) != nil
    }
    return header.contains("\t") && line.contains(".") && !line.contains(" ")
  }

  /// Whether a line is a frame of V8's abort report: ` 1: 0x7f57a981c938 node::Abort()`.
  static func isNativeFrame(_ line: ByteText, _ indent: Int) -> Bool {
    var at = indent
    while line.byte(at).isDigit { at += 1 }
    return at > indent && line.hasPrefix(": 0x", at: at)
  }

  /// Whether a record starts V8's abort report: `FATAL ERROR: Reached heap limit`.
  static func isNativeAbort(_ record: TraceContext) -> Bool {
    record.state == .none && record.firstLine.hasPrefix("FATAL ERROR: ")
  }

  /// Whether a line points to more about the one before: .NET's inner exception, rustc's source file.
  static func isArrow(_ line: ByteText) -> Bool {
    line.hasPrefix("---> ") || line.hasPrefix("--> ")
  }

  /// Whether a line chains an exception:
  /// `Caused by: java.net.ConnectException: Connection refused`.
  static func isCause(_ line: ByteText) -> Bool {
    line.hasPrefix("Caused by: ") || line.hasPrefix("Suppressed: ")
      || line.hasPrefix("Wrapped by: ") || line.hasPrefix("--- End of ")
      || line.hasPrefix("Error has been observed at the following")
      || line.hasPrefix("Original Stack Trace:")
  }

  /// Whether a line has only closing brackets: `});`.
  static func isClosing(_ line: ByteText) -> Bool {
    guard line.count <= 4 else { return false }
    for at in 0..<line.count {
      switch line.byte(at) {
      case UInt8(ascii: "}"), UInt8(ascii: "]"), UInt8(ascii: ")"), UInt8(ascii: ","),
        UInt8(ascii: ";"):
        continue
      default: return false
      }
    }
    return !line.isEmpty
  }

  /// Whether a line continues a PHP trace: `#1 {main}`.
  static func isPHP(_ line: ByteText) -> Bool {
    if line.hasPrefix("Stack trace:") || line.hasPrefix("Next ") { return true }
    return line.byte(0) == UInt8(ascii: "#") && line.byte(1).isDigit
  }

  /// Whether an unindented line continues a Go trace: `goroutine 7 [running]:`.
  static func isGo(_ line: ByteText) -> Bool {
    if line.hasPrefix("goroutine ") || line.hasPrefix("created by ") || line.hasPrefix("[signal ")
      || line.hasPrefix("exit status ") || line.hasPrefix("runtime stack:")
      || line.hasPrefix("panic: ") || line.hasPrefix("panic(")
      || line.hasPrefix("[originating from")
      || line.hasPrefix("...") || line.hasPrefix("PC=")
    {
      return true
    }
    return isGoFrame(line) || isRegister(line)
  }

  /// Whether a line is a Go call: `net/http.(*conn).serve(0xc0001, {0x1, 0x2})`.
  static func isGoFrame(_ line: ByteText) -> Bool {
    guard line.byte(line.count - 1) == UInt8(ascii: ")"),
      let open = line.firstIndex(of: UInt8(ascii: "(")), open > 0
    else { return false }
    let name = line[0..<open]
    return name.firstIndex(of: UInt8(ascii: " ")) == nil
      && name.firstIndex(of: UInt8(ascii: ".")) != nil
  }

  /// Whether a line is part of a register dump: `rax    0x0`.
  private static func isRegister(_ line: ByteText) -> Bool {
    var at = 0
    while line.byte(at).isAlphanumeric, at < 8 { at += 1 }
    guard at >= 2, line.byte(at) == UInt8(ascii: " ") else { return false }
    return line.hasPrefix("0x", at: line.skippingBlanks(from: at))
  }

  /// Whether a line is only a Node source location: `node:internal/deps/undici/undici:16289`.
  static func isNodeSource(_ line: ByteText) -> Bool {
    guard
      line.hasPrefix("node:") || line.hasPrefix("file://")
        || (line.byte(0) == UInt8(ascii: "/") && line.contains("js:"))
    else { return false }
    var at = line.count
    while line.byte(at - 1).isDigit { at -= 1 }
    return at < line.count && line.byte(at - 1) == UInt8(ascii: ":")
      && line.firstIndex(of: UInt8(ascii: " ")) == nil
  }

  /// Whether a line starts with the name of an exception: `TypeError: fetch failed`.
  static func isExceptionOpening(_ line: ByteText) -> Bool {
    if line.hasPrefix("Exception in thread ") || line.hasPrefix("Unhandled exception") {
      return true
    }
    var at = line.hasPrefix("Uncaught ") ? 9 : 0
    let start = at
    while isNameByte(line.byte(at)) || line.byte(at) == UInt8(ascii: "$") { at += 1 }
    while line.hasPrefix("::", at: at), line.hasSuffix("):") {
      at = line.end(from: at + 2, while: isNameByte)
    }
    guard at > start, line.byte(start).isLetter else { return false }
    let name = line[start..<at]
    // Node writes `Error [CODE]: text`, and Rails `KeyError (text):`.
    let hasBracket =
      line.hasPrefix(" [", at: at) || line.hasPrefix(" (", at: at) && line.hasSuffix("):")
    let next = line.byte(at)
    guard at == line.count || next == UInt8(ascii: ":") || hasBracket else { return false }
    return name.hasSuffix("Exception") || name.hasSuffix("Throwable") || name.contains("Exception$")
      || name.hasSuffix("Error")
        && (name.count > 5 || start > 0 || next != UInt8(ascii: ":")
          || line.hasPrefix(": ", at: at))
  }

  static func isNameByte(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || byte == UInt8(ascii: "_") || byte == UInt8(ascii: ".")
  }
}
