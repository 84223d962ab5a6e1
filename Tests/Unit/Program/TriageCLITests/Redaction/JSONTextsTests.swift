@testable import Analysis
@testable import Intake
import Testing

/// Texts of a JSON document that are changed one by one.
struct JSONTextsTests {
  @Test func aDocumentStaysOneWhateverItsTextsHold() {
    let document = #"{"a" : "say \"x\" now", "b" : ["x", 1]}"#
    let changed = JSONTexts.changed(document) { $0.replacing("x", with: "<\"y\">") }
    #expect(changed == #"{"a" : "say \"<\"y\">\" now", "b" : ["<\"y\">", 1]}"#.escapedQuotes)
  }

  @Test func textsThatAreNotChangedKeepTheirSpelling() {
    let document = #"{"a": "\u0041\/b"}"#
    #expect(JSONTexts.changed(document) { $0 } == document)
  }

  @Test(arguments: [("{}", true), ("[1]", true), ("name: {", false), ("", false)])
  func documentsAreKnownByTheirStart(output: String, isDocument: Bool) {
    #expect(JSONTexts.isDocument(output) == isDocument)
  }
}

extension String {
  /// The quotes of `<"y">` as JSON writes them.
  fileprivate var escapedQuotes: String { replacing("<\"y\">", with: #"<\"y\">"#) }
}
