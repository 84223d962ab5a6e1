import Basics
import LogStream
import Matching

/// Tests of the text around a match.
extension FoldedText {
  private static let maxLead = 24

  /// Whether no word follows an index.
  func endsWords(at index: Int) -> Bool { !folded[index...].contains(where: \.isLetter) }

  /// The offset of `caused by: ` or `reason: `; 0 if the line has neither.
  var startOfReason: Int {
    let marks: [StaticString] = ["reason: ", "caused by: "]
    return folded.withUnsafeBytes { text in
      marks.compactMap { ByteText(text).firstIndex(of: $0) }.min() ?? 0
    }
  }

  /// Whether a colon and some words follow an index: `ended with error: no such table`.
  func hasReason(after index: Int) -> Bool {
    let rest = folded[min(index, folded.count)...]
    let lead = rest.prefix { $0.isBlank || $0.isLetter }
    guard lead.count <= Self.maxLead, rest[lead.endIndex...].first == UInt8(ascii: ":") else {
      return false
    }
    let words = rest[lead.endIndex...].dropFirst().split { $0.isBlank }
    return words.count { $0.count > 2 && $0.allSatisfy { $0.isLetter || $0 == 0x2C } } >= 2
  }
}

extension FoldedText {
  /// The end of the exception's name with which a line begins, if its message names another; else 0.
  ///
  /// `ConnectionRefusedError: the call failed (ThrottlingException)` is no refused connection.
  var endOfWrappingException: Int {
    let suffixes = [Array("Error".utf8), Array("Exception".utf8)]
    let names = original.split { !$0.isLetter && $0 != UInt8(ascii: ".") }.filter { word in
      suffixes.contains { word.count > $0.count && word.suffix($0.count).elementsEqual($0) }
    }
    guard let outer = names.first, outer.startIndex == 0,
      names.contains(where: { !outer.contains($0) })
    else { return 0 }
    return outer.endIndex
  }
}
