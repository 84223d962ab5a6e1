@testable import StackModel
import Foundation
import TestSupport
import Testing

@testable import Diagnosis
@testable import Remedies

/// A remedy changes the part of a setting that is wrong, and nothing beside it.
struct ChangedSettingTests {
  @Test(
    arguments: [
      ("postgres", "postgres:14"), ("postgres:latest", "postgres:14"),
      ("postgres:16.2-alpine@sha256:00", "postgres:14-alpine"),
      ("mirror:5000/postgres:alpine", "mirror:5000/postgres:14-alpine"),
      ("postgis/postgis:16-3.4", "postgis/postgis:14-3.4"),
      ("pgvector/pgvector:0.8.0-pg16", "pgvector/pgvector:0.8.0-pg14"), ("acme/db:main", nil),
    ] as [(String, String?)])
  func anImageKeepsItsVariant(image: String, wanted: String?) {
    var service = DeployedService("db")
    service.image = image
    #expect(service.postgresImage(major: "14") == wanted)
  }

  @Test(
    arguments: [
      ("80", "8080:80"), ("5432", "127.0.0.1:5433:5432"), ("53", "[::1]:8053:53/udp"),
      ("9", nil), (nil, nil),
    ] as [(String?, String?)])
  func theTakenPortKeepsItsAddressAndProtocol(taken: String?, wanted: String?) {
    var service = DeployedService("db")
    service.ports = [
      .init(address: nil, published: "80", inner: "80", networkProtocol: "tcp"),
      .init(address: "127.0.0.1", published: "5432", inner: "5432", networkProtocol: "tcp"),
      .init(address: "::1", published: "53", inner: "53", networkProtocol: "udp"),
    ]
    #expect(service.port(published: taken)?.moved(in: Deployment()) == wanted)
  }

  @Test(
    arguments: [
      "DB: old", "DB: 'old' # why", "- \"DB=old\"", "{A: b, DB: old}", "DB: pg://me:old@db:1/x",
    ], [("new", "new"), ("a&b|c", "old")])
  func aPasswordChangesInOneLineOrNotAtAll(line: String, word: (given: String, set: String)) throws
  {
    var stack = Deployment()
    stack.composeFile = "compose.yaml"
    let scope = StepScope(
      stack: stack, services: [], found: ["client-setting": ["DB"], "client-line": ["2"]])
    let command = try #require(scope.command("{set-client-password}"))
    let folder = try TemporaryFolder()
    try folder.write("compose.yaml", "\(line)\n\(line)\n")
    try folder.shell("word='\(word.given)'\n\(command)")
    let text = try String(contentsOf: folder.url.appending(path: "compose.yaml"), encoding: .utf8)
    #expect(text == "\(line)\n\(line.replacing("old", with: word.set))\n")
  }
}
