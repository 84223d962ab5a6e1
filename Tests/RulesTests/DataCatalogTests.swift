import BuiltInPatterns
import Testing

@Suite struct DataCatalogTests {
  @Test(
    arguments: [
      ("nextcloud:30", "/var/www/html"), ("mirror.example/library/nextcloud", "/var/www/html"),
      ("lscr.io/linuxserver/nextcloud:30", "/config"), ("linuxserver/hedgedoc", "/config"),
      ("bitnami/postgresql:16", "/bitnami/postgresql"), ("bitnamilegacy/wordpress", "/bitnami"),
      ("confluentinc/cp-kafka:7.6.0", "/var/lib/kafka/data"), ("acme/unknown", nil),
    ] as [(String, String?)])
  func eachPublisherHasItsOwnFolders(image: String, first: String?) {
    #expect(DataCatalog.builtIn.folders(ofImage: image).first?.path == first)
  }

  @Test func aProductThatOnlyOnePublisherPackagesKeepsAllItsFolders() {
    let paths = DataCatalog.builtIn.folders(ofImage: "linuxserver/qbittorrent").map(\.path)
    #expect(paths == ["/config", "/downloads"])
  }
}
