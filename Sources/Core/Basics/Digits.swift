extension BinaryInteger {
  /// The digits of a number that is not negative, with zeros in front up to a width.
  package func zeroPadded(to width: Int, radix: Int = 10) -> String {
    let digits = String(self, radix: radix)
    return String(repeating: "0", count: Swift.max(0, width - digits.count)) + digits
  }
}

extension String {
  /// The text with `%XX` for all but the unreserved characters of RFC 3986.
  package var percentEncoded: String {
    utf8.map { byte in
      byte.isAlphanumeric(or: "-._~")
        ? String(Unicode.Scalar(byte)) : "%" + byte.zeroPadded(to: 2, radix: 16).uppercased()
    }.joined()
  }
}
