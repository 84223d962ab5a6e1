import BuiltInPatterns
import Testing
import YAML

struct ImageCatalogTests {
  @Test(
    arguments: [
      ("nextcloud:30", "/var/www/html"), ("mirror.example/library/nextcloud", "/var/www/html"),
      ("lscr.io/linuxserver/nextcloud:30", "/config"), ("linuxserver/hedgedoc", "/config"),
      ("bitnami/postgresql:16", "/bitnami/postgresql"), ("bitnamilegacy/wordpress", "/bitnami"),
      ("confluentinc/cp-kafka:7.6.0", "/var/lib/kafka/data"), ("acme/unknown", nil),
    ] as [(String, String?)])
  func eachPublisherHasItsOwnFolders(image: String, first: String?) {
    #expect(ImageCatalog.builtIn.folders(ofImage: image).first?.path == first)
  }

  @Test func aProductThatOnlyOnePublisherPackagesKeepsAllItsFolders() {
    let paths = ImageCatalog.builtIn.folders(ofImage: "linuxserver/qbittorrent").map(\.path)
    #expect(paths == ["/config", "/downloads"])
  }

  private func names(_ image: String, _ packaging: ImageCatalog.Packaging) -> [String] {
    ImageCatalog.builtIn.products(in: image, atLeast: packaging).map(\.name)
  }

  @Test(
    arguments: [
      ("docker.io/library/nginx:1.27@sha256:0a", .official), ("acme/nginx", .repackaged),
      ("mirror.example:5000/nginxinc/nginx-unprivileged", .listed), ("shop-nginx:2", .similar),
    ] as [(String, ImageCatalog.Packaging)])
  func anImageHasOnePackaging(image: String, packaging: ImageCatalog.Packaging) {
    for wanted: ImageCatalog.Packaging in [.similar, .listed, .repackaged, .official] {
      #expect(names(image, wanted) == (wanted <= packaging ? ["nginx"] : []))
    }
  }

  @Test(arguments: [
    ("mongo-express", "mongo-express"), ("zabbix/zabbix-server-mysql", "zabbix"),
    ("confluentinc/cp-kafka-connect", "kafka-connect"), ("percona/percona-server-mongodb", "mongo"),
  ])
  func anImageThatAProductListsIsNoServerOfASimilarName(image: String, product: String) {
    #expect(names(image, .similar) == [product])
  }

  @Test(arguments: ["acme/redis-exporter", "acme/shop", "", ":", "@", "/"])
  func companionsAndUnknownImagesHoldNoProduct(image: String) {
    #expect(names(image, .similar).isEmpty)
  }

  @Test func everyServerOfTheTableHasAFileThatNamesItsImages() {
    for row in BuiltInPatterns.table("servers") {
      for name in row["products"]?.texts ?? [row["kind"]?.text ?? ""] {
        let product = ImageCatalog.builtIn.products.first { $0.name == name }
        #expect(product?.imageNames.isEmpty == false, "\(name)")
      }
    }
  }
}
