import Foundation
import JSON
import TestSupport
import Testing

@testable import Weaviate

/// `StoredReplicas` answers as real clusters did.
struct RecordedReplicaTests {
  private struct Exchange {
    let node: Int
    let request: HTTPRequest
    let status: Int
    let answer: JSONValue

    var path: [String] { request.url.prefix { $0 != "?" }.split(separator: "/").map(String.init) }
    var id: String? { path.count == 4 ? path[3] : nil }
    var namedNode: Int? {
      StoredReplicas.query(of: request.url)["node_name"].flatMap { Int($0.suffix(1)) }
    }

    init?(_ line: Substring) {
      guard let value = JSONValue(line.utf8),
        let words = value["request"]?.string?.split(separator: " ").map(String.init),
        let method = HTTPRequest.Method(rawValue: words[0])
      else { return nil }
      node = (Int(value["node"]?.string?.suffix(1) ?? "") ?? 1) - 1
      request = HTTPRequest(method, words[1], body: value["body"]?.line)
      status = value["status"]?.integer ?? 0
      answer = value["answer"] ?? .null
    }
  }

  private func exchanges(_ name: String) throws -> [Exchange] {
    let file: URL = Repository.recorded.appending(path: "replica-transcripts/\(name).jsonl")
    return try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
      .compactMap(Exchange.init)
  }

  @Test(arguments: [
    ("copy-plan-changes-target", "1.32.5", "OrdersHand", "DeleteOnConflict"),
    ("copy-plan-changes-target", "1.39.0", "OrdersHand", "DeleteOnConflict"),
    ("copy-plan-changes-target", "1.32.5", "NotesHand", "TimeBasedResolution"),
    ("copy-plan-changes-target", "1.39.0", "NotesHand", "TimeBasedResolution"),
    ("same-content-never-agrees", "1.32.5", "Doc", "NoAutomatedResolution"),
  ])
  func `Reads and writes change the replicas as recorded`(
    file: String, version: String, collection: String, strategy: String
  ) throws {
    let recorded: [Exchange] = try exchanges("\(file)@\(version)").filter {
      $0.id == nil || $0.path[2] == collection
    }
    var replicas = StoredReplicas(version: version, name: collection, strategy: strategy)
    if version == "1.32.5", collection == "NotesHand" { replicas.slowestNode = 0 }
    for exchange in recorded.prefix(3) {
      replicas.replicas[try #require(exchange.namedNode) - 1][try #require(exchange.id)] = .init(
        content: exchange.status == 200 ? StoredReplicas.content(of: exchange.answer) : nil,
        time: exchange.answer["lastUpdateTimeUnix"]?.integer ?? 0)
    }
    for exchange in recorded {
      if let time = exchange.answer.elements.first?["lastUpdateTimeUnix"]?.integer {
        replicas.clock = time - 1
      }
      let response: HTTPResponse? = replicas.respond(
        to: exchange.request, target: exchange.request.url, on: exchange.node)
      let answer: JSONValue = JSONValue(response?.body ?? []) ?? .null
      #expect(response?.status == exchange.status, "\(exchange.request.url)")
      #expect(StoredReplicas.content(of: answer) == StoredReplicas.content(of: exchange.answer))
      #expect(answer["lastUpdateTimeUnix"] == exchange.answer["lastUpdateTimeUnix"])
    }
    #expect(recorded.count > 10)
  }

  @Test func `A listing omits the named vectors that single reads have, as recorded`() throws {
    let recorded: [Exchange] = try exchanges("copy-drops-named-vectors@1.36.21")
    let page: Exchange = try #require(recorded.first { $0.request.url.contains("class=Named") })
    var replicas = StoredReplicas(version: "1.36.21", name: "Named", factor: 1)
    for exchange in recorded where exchange.id != nil && exchange.path[2] == "Named" {
      replicas.write(StoredReplicas.content(of: exchange.answer), to: exchange.id ?? "")
    }
    // The shards of the ids are not known, so each object is listed through its holder or not.
    for (index, object) in (page.answer["objects"]?.elements ?? []).enumerated() {
      let holder: Int = replicas.holders(of: object["id"]?.string ?? "")[0]
      let node: Int = object["vectors"] == nil ? (holder + 1) % 3 : holder
      let response = replicas.respond(to: page.request, target: page.request.url, on: node)
      let listed: [JSONValue] = JSONValue(response?.body ?? [])?["objects"]?.elements ?? []
      try #require(listed.count == 6)
      #expect(StoredReplicas.content(of: listed[index]) == StoredReplicas.content(of: object))
    }
  }

  @Test func `The recorded replica without its vector differs, until it is written again`() throws {
    let contents: [ObjectContent] = try exchanges("read-repair-erases-vectors@1.36.21")
      .filter { $0.namedNode != nil && $0.path[2] == "Doc" }.map { ObjectContent($0.answer) }
    try #require(contents.count == 8)
    #expect(!contents[0].includes(contents[1]))
    #expect(!contents[2].isSame(as: contents[3]) && contents[2].includes(contents[3]))
    #expect(contents[6].isSame(as: contents[7]))
  }
}
