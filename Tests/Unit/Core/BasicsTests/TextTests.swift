import Basics
import Testing

struct TextTests {
  @Test func distinctKeepsTheFirstOfEach() {
    #expect([3, 1, 3, 2, 1].distinct() == [3, 1, 2])
    #expect(["ab", "c", "de"].distinct(by: \.count) == ["ab", "c"])
  }

  @Test(arguments: [("a/b", "b"), ("a/b/", "b"), ("b", "b"), ("/", nil)] as [(String, String?)])
  func lastPathPartSkipsSlashes(path: String, part: String?) {
    #expect(path.lastPathPart == part)
  }

  @Test func folderPrefixKeepsItsSlash() {
    #expect("a/b/c".folderPrefix == "a/b/")
    #expect("c".folderPrefix == "")
  }

  @Test func aPathIsWithinWholeFoldersOnly() {
    #expect("/data".isWithin("/data") && "/data/db".isWithin("/data"))
    #expect(!"/database".isWithin("/data"))
  }

  @Test func aListCountsWhatItLeavesOut() {
    #expect(["a", "b", "c"].listed(max: 2) == "a, b and 1 more")
    #expect(["a", "b"].listed(max: 2) == "a, b")
  }

  @Test func onlyOneIsSingular() {
    #expect([0, 1, 2].map { $0.counting("node") } == ["0 nodes", "1 node", "2 nodes"])
  }

  @Test func paddingCutsNoDigit() {
    #expect(10.zeroPadded(to: 2, radix: 16) == "0a")
    #expect(1234.zeroPadded(to: 2) == "1234")
  }

  @Test func percentEncodingKeepsUnreservedCharacters() {
    #expect("aZ9-._~".percentEncoded == "aZ9-._~")
    #expect("p@ß\t".percentEncoded == "p%40%C3%9F%09")
  }

  @Test func onlyASCIIIsAlphanumeric() {
    #expect("aZ9_-é٣".filter { $0.isAlphanumeric(or: "_") } == "aZ9_")
  }
}
