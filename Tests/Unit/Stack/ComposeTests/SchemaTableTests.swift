@testable import ComposeFile
import BuiltInPatterns
import Testing
import YAML

struct SchemaTableTests {
  @Test func everyRowIsRead() {
    let names = BuiltInPatterns.table("compose-schema").flatMap(\.entries).compactMap(\.key.text)
    #expect(names.contains("file") && Set(names).count == names.count)
    #expect(names.filter { ValueShape.named[$0] == nil } == [])
  }

  @Test(arguments: ["txet", "[text, txet]", "{keys: {a: {list: txet}}}", "{lsit: text}"])
  func aMisspeltShapeIsRefused(text: String) throws {
    let node = try YAMLStream(Array(text.utf8)).documents[0]
    #expect(throws: ValueShape.UnknownShape.self) { try ValueShape.shape(node, ValueShape.named) }
  }
}
