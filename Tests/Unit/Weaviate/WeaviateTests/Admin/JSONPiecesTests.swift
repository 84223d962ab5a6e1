@testable import WeaviateCopy
import Testing

/// Values found in a JSON text without being read.
struct JSONPiecesTests {
  private func text(_ pieces: JSONPieces) -> String {
    String(decoding: pieces.bytes, as: UTF8.self)
  }

  @Test(
    arguments: [
      (#"{"a":1,"b":"x,\"}","c":[1,[2]]}"#, ["a 1", #"b "x,\"}""#, "c [1,[2]]"]),
      (#"{"d":{"e":{}}}"#, [#"d {"e":{}}"#]),
      (#" { "a" : null , "b" : true } "#, ["a null", "b true"]), ("{}", []),
    ] as [(String, [String])])
  func `Members keep their text`(json: String, members: [String]) {
    #expect(JSONPieces(json.utf8).members?.map { "\($0.name) \(text($0.value))" } == members)
  }

  @Test func `Elements keep their text`() {
    let pieces = JSONPieces("[0.10, {\"a\":[]} ,[]]".utf8)
    #expect(pieces.elements?.map(text) == ["0.10", "{\"a\":[]}", "[]"])
  }

  @Test(arguments: [
    "", "{", "[", "[1", "[1,", "{\"a\"", "{\"a\":", "{\"a\":}", "{\"a\":1", "{a:1}", "[\"x",
    "[\"\\", "1", "[1 2]", "[[]",
  ])
  func `Half a text has no pieces`(json: String) {
    let pieces = JSONPieces(json.utf8)
    #expect(pieces.members == nil)
    #expect(pieces.elements == nil)
  }

  @Test func `Depth costs no stack`() {
    let deep = String(repeating: "[", count: 1 << 20) + String(repeating: "]", count: 1 << 20)
    #expect(JSONPieces("[\(deep)]".utf8).elements?.count == 1)
  }
}
