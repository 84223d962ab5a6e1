import BuiltInPatterns
import Matching
import TestSupport
import Testing

@testable import Rules

/// A built-in rule is read late, which must not change it.
struct MessageRuleTests {
  @Test func aBuiltInFileHasTheRulesOfItsCopy() {
    let files = BuiltInPatterns.files.filter { file in
      file.id.hasPrefix("general/") || file.id.hasPrefix("products/")
    }
    var count = 0
    for file in Sweep.of(files, few: 100) {
      let late = RuleFile(PatternFile(file))
      let early = RuleFile(PatternFile(path: late.file.path, id: file.id, bytes: file.bytes))
      #expect(late.messages.map(\.literals) == early.messages.map(\.literals), "\(file.id)")
      #expect(late.rules.map(Self.summary) == early.rules.map(Self.summary), "\(file.id)")
      count += late.messages.count
    }
    #expect(count > 100)
  }

  private static func summary(_ rule: Rule) -> String {
    "\(rule.id) \(rule.role) \(rule.product) \(rule.isGeneral) \(rule.reporter?.rawValue ?? "") "
      + "\(rule.fix ?? "") \(rule.match.map(\.text))"
  }
}
