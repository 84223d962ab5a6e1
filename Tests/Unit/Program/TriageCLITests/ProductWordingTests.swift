@testable import TriageCLI
import TestSupport
import Testing

/// What a product file says counts, whatever its words and wherever the line stands.
struct ProductWordingTests {
  private static let product = """
    product: shop
    images: [acme/shop]
    ready: ['the doors are open', 'waiting for customers']
    refuses:
      - {says: 'the till {name} is jammed shut', class: data-damaged, means: Jammed., fix: Oil it.}
      - {says: 'cannot stock {path}: locked', class: path-not-permitted, object: /srv/shelf, means: Locked., fix: Open it.}
    """

  private static let work = "sold a loaf of bread " + String(repeating: "z", count: 500) + "\n"

  /// The report of a log in which other lines stand before and behind one line.
  private static func report(_ line: String, behind lines: Int = 0, as format: String = "json")
    throws -> String
  {
    let folder = try TemporaryFolder()
    try folder.write("patterns/products/shop.yaml", product)
    try folder.write(
      "shop.log",
      String(repeating: work, count: lines) + line + "\n" + String(repeating: work, count: 8))
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [
        folder.path + "/shop.log", "--patterns", folder.path + "/patterns", "--format", format,
      ]).output
    }
  }

  @Test(arguments: [0, 9000])
  func aRefusalNeedsNoWordOfFailure(lines: Int) throws {
    #expect(try Self.report("The till 7 is Jammed Shut", behind: lines).contains("data-damaged"))
  }

  @Test func aPartOfARefusalIsNone() throws {
    #expect(try !Self.report("The jar is jammed shut").contains("data-damaged"))
  }

  @Test(arguments: ["The doors are open", "Waiting for customers"])
  func aReadyLineNeedsNoCommonWord(line: String) throws {
    #expect(try Self.report(line, as: "terminal").hasPrefix("HEALTHY"))
  }

  @Test(arguments: ["The doors are green", "Timed out waiting for customers"])
  func aSimilarLineIsNotReady(line: String) throws {
    #expect(try !Self.report(line, as: "terminal").hasPrefix("HEALTHY"))
  }

  @Test(arguments: [("bread", true), ("/mnt/cellar", false)])
  func theUsualFolderGivesWayToTheOneInTheLine(path: String, isNamed: Bool) throws {
    #expect(try Self.report("FATAL cannot stock \(path): locked").contains("/srv/shelf") == isNamed)
  }
}
