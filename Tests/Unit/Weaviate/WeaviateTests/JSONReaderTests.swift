import Foundation
import JSON
import TestSupport
import Testing

/// JSON texts are taken and refused as Foundation does, which the reader stands in for.
struct JSONReaderTests {
  private static func expected(_ text: [UInt8]) -> JSONValue? {
    try? JSONDecoder().decode(JSONValue.self, from: Data(text))
  }

  @Test(arguments: [
    "{}", "[]", " [ 1 , -2.5e3 , 0.1 , 1E+2 , -0 ] ", "null", "true", #""x""#, "12",
    #"{"a":{"b":[true,false,null]},"c":""}"#, #"{"a":1,"a":2}"#, "123456789012345678901234567890",
    #"["\"\\\/\b\f\n\r\t","\u00e9\u20AC","\ud83d\ude00","für"]"#, "[9007199254740993]",
    "[1 , ]", #"{"a":1,}"#,
  ])
  func `Values are those of Foundation`(text: String) {
    #expect(JSONValue(text.utf8) != nil)
    #expect(JSONValue(text.utf8) == Self.expected(Array(text.utf8)))
  }

  @Test(arguments: [
    "", " ", "{", "[1", "[,]", "[1,,]", "{\"a\"}", "{,}", "{a:1}", "[01]", "[1.]", "[.5]", "[+1]",
    "[-]",
    "[1e]", "[tru]", "nul", "[1] 2", "\"\u{1}\"", "\"a", #""\x""#, #""\ud83d""#, #""\ud83dx""#,
    #""\ude00""#, #""\u12g4""#, "[1e999]", "[NaN]", "\"a\nb\"",
  ])
  func `What is no JSON is refused`(text: String) {
    #expect(Self.expected(Array(text.utf8)) == nil)
    #expect(JSONValue(text.utf8) == nil)
  }

  @Test func `Broken UTF-8 becomes replacement characters`() {
    #expect(JSONValue([0x22, 0xC3, 0x28, 0x22] as [UInt8]) == .string("\u{FFFD}("))
  }

  @Test func `Members that are left out are gone wherever they stand`() {
    let text = #"{"a":{"x":[1,{"b":2}],"b":3},"x":"y","c":[{"x":null}]}"#
    #expect(
      JSONValue(text.utf8, leavingOut: ["x"]) == JSONValue(#"{"a":{"b":3},"c":[{}]}"#.utf8))
  }

  @Test func `What is left out must be JSON all the same`() {
    #expect(JSONValue(#"{"x":[1,}"#.utf8, leavingOut: ["x"]) == nil)
  }

  @Test func `Damaged texts are judged as Foundation does`() throws {
    let text = Array(
      #"{"a":[1.5e2,-3,true,null,"x\u00e9\n"],"b":{"c":"d","e":[]},"f":"\ud83d\ude00"}"#.utf8)
    var random = SeededGenerator(seed: 28)
    for _ in 0..<2000 {
      var damaged = text
      for _ in 0..<Int.random(in: 1...3, using: &random) {
        damaged[Int.random(in: damaged.indices, using: &random)] =
          Array(#"{}[]",:\ue0-.1 "#.utf8).randomElement(using: &random) ?? 0
      }
      #expect(
        JSONValue(damaged) == Self.expected(damaged), "\(String(decoding: damaged, as: UTF8.self))")
      #expect(JSONValue.canRead(damaged) == (JSONValue(damaged) != nil))
    }
  }

  @Test func `Nesting without end is refused, not followed`() {
    let deep = String(repeating: "[", count: 1 << 20)
    #expect(JSONValue(deep.utf8) == nil)
  }
}

extension JSONValue: Decodable {
  package init(from decoder: any Decoder) throws {
    let container = try decoder.singleValueContainer()
    if container.decodeNil() {
      self = .null
    } else if let value = try? container.decode(Bool.self) {
      self = .bool(value)
    } else if let value = try? container.decode(Double.self) {
      self = .number(value)
    } else if let value = try? container.decode(String.self) {
      self = .string(value)
    } else if let value = try? container.decode([JSONValue].self) {
      self = .array(value)
    } else {
      self = .object(try container.decode([String: JSONValue].self))
    }
  }
}
