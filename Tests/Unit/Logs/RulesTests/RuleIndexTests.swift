import LogStream
import Matching
import Rules
import Testing

@Suite("The one search of a record")
struct RuleIndexTests {
  private static let rules = RuleLibrary([
    PatternFolder([
      PatternFile(
        path: "shop.yaml", id: "products/shop",
        bytes: Array(
          """
          product: shop
          rules:
            - {match: 'the till {till} is jammed shut', class: data-damaged}
            - {match: 'failed to open {} for the customers', class: data-damaged}
            - {match: waiting for customers, role: ready}
            - {match: avx, role: hint, class: data-damaged}
          """.utf8))
    ])
  ])

  private static func mark(_ line: String, isMessageOnly: Bool = true) -> Keywords.Mark? {
    var matcher = SignatureMatcher(rules)
    var mark: Keywords.Mark?
    ExampleLine.read(line) { record in
      matcher.match(record, source: "a.log", service: "shop")
      mark = matcher.mark(of: record, isMessageOnly: isMessageOnly)
    }
    return mark
  }

  @Test(arguments: [
    "Connection refused", "The till 7 is Jammed_Shut", #"{"level":"info","msg":"No such file"}"#,
    #"{"level":"info","msg":"\u0063annot \"open\""}"#, "timed out waiting for customers",
  ])
  func aKeywordOrAKnownMessageMarksAFailure(line: String) {
    #expect(Self.mark(line) == .failure)
  }

  @Test(arguments: [
    "a usual event", "open for the customers", "Waiting for customers",
    #"{"level":"info","logger":"errors","msg":"fine"}"#,
    #"{"level":"info","msg":"\"fine\"","err":"\"refused\""}"#,
  ])
  func otherMessagesAreNoFailure(line: String) {
    #expect(Self.mark(line) != .failure)
  }

  @Test func theWholeTextIncludesTheOtherFields() {
    #expect(Self.mark(#"{"logger":"errors","msg":"fine"}"#, isMessageOnly: false) == .failure)
  }

  @Test(arguments: [("needs AVX to run", 1), ("the till 7 is jammed shut", 1), ("the till", 0)])
  func aMessageIsFoundHoweverShortItsLiteral(line: String, count: Int) {
    #expect(Self.rules.index.messageRules(matching: line).count == count)
  }
}
