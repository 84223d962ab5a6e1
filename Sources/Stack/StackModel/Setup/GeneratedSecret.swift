import Basics

/// The mark that stands for a new password until its file is written, so that no report holds one.
///
/// Compose refuses an env file into which somebody has copied the mark itself.
package enum GeneratedSecret {
  static let numbers: ClosedRange<Int> = 1...32

  static func mark(_ number: Int) -> String { "${GENERATED_SECRET_\(number):?}" }

  /// The variables with which a plan reads each mark as some value.
  package static var standIns: [String: String] {
    Dictionary(
      uniqueKeysWithValues: numbers.map { number in
        ("GENERATED_SECRET_\(number)", "generated-\(number)")
      })
  }

  private static func isMarked(in bytes: [UInt8]) -> Bool {
    String(decoding: bytes, as: UTF8.self).containsBytes(of: "${GENERATED_SECRET_")
  }

  /// The files with 256 random bits for each mark; the same mark gets the same value in all of them.
  package static func filling(_ files: [[UInt8]]) -> [[UInt8]] {
    guard files.contains(where: isMarked) else { return files }
    return numbers.reduce(files) { files, number in
      let secret = (0..<64).map { _ in String(Int.random(in: 0..<16), radix: 16) }.joined()
      return files.map { bytes in bytes.replacing(mark(number).utf8, with: secret.utf8) }
    }
  }
}
