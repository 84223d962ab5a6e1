import ComposeFile
import StackModel
import Testing

@testable import Fixing

/// Which servers of an application no snapshot of its project can hold.
struct OutsideStoresTests {
  @Test(arguments: [
    ("DATABASE_URL: postgres://shop@pg.example.com/shop", ["pg.example.com"]),
    ("DB_HOST: 10.0.0.7", ["10.0.0.7"]),
    ("REDIS_URL: redis://host.docker.internal", ["host.docker.internal"]),
    ("DATABASE_URL: postgres://shop@db/shop", []), ("DB_HOST: shop-db-1", []),
    ("DB_HOST: localhost", []), ("PAYMENT_URL: https://pay.example.com", []),
    ("MEMCACHED_HOST: cache.example.com", []),
  ])
  func onlyAStoreOnAnotherHostIsNamed(setting: String, hosts: [String]) {
    let text = """
      services:
        db:
          image: postgres:16
        api:
          image: shop
          environment:
            \(setting)
      """
    let project = ComposeProject(files: ["compose.yaml"]) {
      $0 == "compose.yaml" ? Array(text.utf8) : nil
    }
    #expect(OutsideStores.hosts(usedBy: ["api"], in: Stack(project)) == hosts)
  }
}
