import BuiltInPatterns
import Testing

@Suite struct SourceRepositoryTests {
  private static let label = "org.opencontainers.image.source"

  @Test(arguments: [
    "https://github.com/example/gallery", "https://github.com/example/gallery.git#main:docker",
    "https://github.com/example/gallery/tree/main/server",
  ])
  func anImageLabelGivesTheRepository(address: String) {
    let repository = SourceRepository(
      image: "ghcr.io/example/gallery-server:3", labels: [Self.label: address])
    #expect(repository?.releases == "https://github.com/example/gallery/releases")
  }

  @Test func aLabelOfTheBaseImageGivesNone() {
    let labels = [Self.label: "https://github.com/example/base-runtime"]
    #expect(SourceRepository(image: "example/gallery:3", labels: labels) == nil)
  }

  @Test(arguments: [
    "http://github.com/example/gallery", "https://github.com.example.net/example/gallery",
    "https://github.com/example", "https://github.com/../gallery", "https://github.com/a b/gallery",
  ])
  func anAddressOfNoKnownRepositoryIsRefused(address: String) {
    #expect(SourceRepository(address: address) == nil)
  }

  @Test(arguments: [
    ("https://github.com/a/b", "https://github.com/a/b/issues?q=%22No+index%22"),
    ("https://gitlab.com/a/b", "https://gitlab.com/a/b/-/issues?state=all&search=%22No+index%22"),
  ])
  func aSearchHasOnlyLettersAndDigits(address: String, search: String) {
    #expect(SourceRepository(address: address)?.issueSearch(for: ["No&", "in/dex"]) == search)
  }
}
