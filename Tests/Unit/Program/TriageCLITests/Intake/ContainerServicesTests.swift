@testable import Analysis
@testable import Intake
import Testing

/// Logs that are named as compose names containers belong to the services of the compose file.
struct ContainerServicesTests {
  private static let known = ["db": "db", "api": "api", "api-db": "api-db"]

  private static func names(_ files: [String]) -> [String: String] {
    ContainerServices.joined(known, logs: files.map { LogName(paths: [$0], isCombined: false) })
  }

  @Test(arguments: ["orders-db-1", "orders_db_1", "db-1", "db_1", "docker-db-1"])
  func aContainersLogIsThatOfItsService(_ name: String) {
    #expect(Self.names(["logs/\(name).log"])[name] == "db")
  }

  @Test func theLongestServiceIsMeant() {
    #expect(Self.names(["orders-api-db-1.log"])["orders-api-db-1"] == "api-db")
  }

  @Test func servicesOfTwoProjectsStayApart() {
    let names = Self.names(["orders-db-1.log", "shop-db-1.log"])
    #expect(names["orders-db-1"] == nil && names["shop-db-1"] == nil)
  }

  @Test func aNameWithoutANumberIsNoContainers() {
    #expect(Self.names(["orders-db.log", "mydb-1.log"]) == Self.known)
  }
}
