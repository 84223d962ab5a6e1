import JSON
import Testing

/// A document whose strings are changed one by one.
struct JSONDocumentTests {
  private func changed(_ json: String) -> String? {
    let bytes = JSONDocument(Array(json.utf8))?.serialized { text in text.replacing("x", with: "\"")
    }
    return bytes.map { bytes in String(decoding: bytes, as: UTF8.self) }
  }

  @Test func aChangedStringIsEscaped() {
    #expect(changed(#"{"a" : "\u0078\n", "b" : ["x", 1]}"#) == #"{"a" : "\"\n", "b" : ["\"", 1]}"#)
  }

  @Test(arguments: [#"{"a": "\u0041\/b", "a": 9007199254740993,}"#, "\u{FEFF}[1]\n{}\n", ""])
  func allElseKeepsItsSpelling(json: String) { #expect(changed(json) == json) }

  @Test(arguments: ["{", "[+] Running", #"{"a" 1}"#, "[,]", #""a"#, #"["\q"]"#])
  func invalidTextIsNoDocument(text: String) { #expect(changed(text) == nil) }
}
