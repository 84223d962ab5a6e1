import Basics

/// Tells a version such as `Chrome/120.0.0.0` or `Rails 7.0.4.3` from an IPv4 address.
enum FourPartVersion {
  /// The words directly before a version of any size.
  private static let labels: Set<String> = [
    "version", "ver", "v", "release", "build", "revision", "tag", "kernel", "firmware",
  ]
  /// The words before an address, which are the name of no product.
  private static let addressLabels: Set<String> = [
    "ip", "ips", "ipv", "addr", "address", "client", "host", "remote", "peer", "source", "src",
    "dst", "server", "nameserver", "resolver", "dns", "proxy", "upstream", "gateway", "user",
    "root",
    "from", "to", "for", "by", "via", "at", "on", "of", "and", "or", "with", "is", "allow", "deny",
    "ban", "unban", "block", "ping", "connect", "forward", "tcp", "udp", "visitor", "login",
  ]
  /// Those of them in which the name of an image may end, as `clickhouse-server` does.
  private static let imageEndings: Set<String> = ["server", "proxy", "gateway", "client"]
  /// The first three numbers of nearly all versions are below it, and those of one address in 450.
  private static let smallNumber: UInt8 = 32

  /// Whether the numbers in a range of a text are a version.
  static func stands(at range: Range<Int>, in bytes: [UInt8], numbers: [UInt8]) -> Bool {
    let hasPortOrPrefix =
      bytes.at(range.upperBound).isOne(of: ":/") && bytes.at(range.upperBound + 1).isDigit
    guard numbers.count == 4, !hasPortOrPrefix else { return false }
    let nameEnd = bytes.run(before: range.lowerBound, limit: 8) { byte in
      byte.isOne(of: " :=\"'\\(/@-_<>~^")
    }
    let name = bytes[bytes.run(before: nameEnd, limit: 40, while: \.isTokenByte)..<nameEnd]
    let word = SecretNames.words(of: name).last ?? ""
    let link = bytes[nameEnd..<range.lowerBound].lowercased
    if labels.contains(word) || numbers[2] == 0 && numbers[3] == 0 { return true }
    // A browser counts its releases in the first number.
    if link == "/", name.first?.isUpper == true, numbers[1] == 0 { return true }
    guard numbers.prefix(3).allSatisfy({ number in number < smallNumber }) else { return false }
    if followsWordOfVersions(range.lowerBound, in: bytes) { return true }
    if link == ":", name.contains(UInt8(ascii: "-")), imageEndings.contains(word) { return true }
    let isVerb = word.hasSuffix("ed") || word.hasSuffix("ing")
    return name.contains(where: \.isLetter) && !isVerb && !addressLabels.contains(word)
      && [" ", " (", "/", ":", "@", "-", "==", ">=", "<=", "~=", " (= ", " (~> ", " (>= "].contains(
        link)
  }

  /// Whether the sentence is like `upgrading from 1.2.3.4 to 1.2.4.1`.
  private static func followsWordOfVersions(_ start: Int, in bytes: [UInt8]) -> Bool {
    let front = bytes.run(before: start, limit: 48) { byte in byte.isNameByte || byte.isBlank }
    let words = SecretNames.words(of: bytes[front..<start])
    return ["from", "to", "is"].contains(words.last)
      && words.contains { word in ["version", "upgrad", "downgrad"].contains(where: word.hasPrefix)
      }
  }
}
