import Testing
import YAML

struct PackedYAMLTests {
  private static let yaml = "title: 'x'\nmore: y\nlist:\n  - z\n  - {title: '1'}"
  private static let packed: StaticString =
    "mACEtitleADqAAxDmoreBDpBAyDlistCVsDBpDAzmEAEtitleEDqEA1"

  @Test func packsTextsListsAndMappings() throws {
    let node = try #require(try YAMLStream(Array(Self.yaml.utf8)).documents.first)
    let packed = try #require(node.packed)
    #expect(String(decoding: packed, as: UTF8.self) == "\(Self.packed)")
  }

  @Test func readsWhatWasPacked() throws {
    let node = PackedYAML(Self.packed).node
    #expect(node.json() == #"{"title":"x","more":"y","list":["z",{"title":"1"}]}"#)
    #expect(node["list"]?.items.last?.line == 5)
  }

  @Test func handsOutTheItemsOfAList() {
    let items = PackedYAML(Self.packed)["list"]?.items ?? []
    #expect(items.map { item in item.node.json() } == [#""z""#, #"{"title":"1"}"#])
    #expect(PackedYAML(Self.packed)["lis"] == nil && PackedYAML(Self.packed).items.isEmpty)
  }

  @Test func leavesOutAKeyOnlyAtTheTop() {
    let node = PackedYAML(Self.packed).node(without: "title")
    #expect(node.json() == #"{"more":"y","list":["z",{"title":"1"}]}"#)
  }

  @Test func handsOutMembersAndTexts() {
    let members = PackedYAML(Self.packed).members
    #expect(members.map(\.key) == ["title", "more", "list"])
    #expect(members[1].value.withScalar { Array($0) } == Array("y".utf8))
    #expect(members[2].value.withScalar { $0.isEmpty })
  }
}
