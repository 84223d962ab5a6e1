import Basics
package import Intake
import Redaction

extension SupportBundle {
  /// The evidence with its secrets and its folder.
  package var original: CollectedStack {
    var stack = CollectedStack(
      name: "the stack", members: isRedacted ? unredacted : members, problems: problems)
    stack.project = sourceFolder
    return stack
  }

  /// The names of the members that were valid JSON or YAML before redaction, and are not after it.
  package var damagedMembers: [String] {
    zip(unredacted, members).filter { before, after in
      !before.isSecret && ScalarRanges(file: after.name, after.bytes) == nil
        && ScalarRanges(file: before.name, before.bytes) != nil
    }.map(\.0.name)
  }
}

extension Redactor {
  /// Returns the members of a bundle without their secrets.
  mutating func redact(members: [SupportBundle.Member]) -> [SupportBundle.Member] {
    // Settings first: they name the passwords that logs print unlabelled.
    for member in members where !member.name.hasPrefix("logs/") {
      learn(file: member.name, member.bytes, isSecret: member.isSecret)
    }
    // One service may label a password that another one only repeats.
    for member in members where member.name.hasPrefix("logs/") { learn(log: member.bytes) }
    return members.map { member in
      var member = member
      member.bytes =
        member.isSecret
        ? Array(hide(lines: String(decoding: member.bytes, as: UTF8.self)).utf8)
        : redact(file: member.name, Self.withoutSettingDigests(member.bytes))
      member.problem = member.problem.map { redact($0) }
      return member
    }
  }

  /// Removes compose's digest of a service's settings: beside all the other settings, it would let a
  /// reader test guesses of a password.
  private static func withoutSettingDigests(_ bytes: [UInt8]) -> [UInt8] {
    let label: StaticString = ".config-hash"
    let starts = bytes.indices.filter { bytes[$0] == UInt8(ascii: ".") && bytes.has(label, at: $0) }
    return bytes.replacing(
      ranges: starts.compactMap { index in
        let start = bytes.run(from: index + label.utf8CodeUnitCount, limit: 8) {
          !$0.isAlphanumeric
        }
        let digest = start..<bytes.run(from: start, while: \.isHexDigit)
        return digest.count == 64 ? (digest, "hidden") : nil
      })
  }
}
