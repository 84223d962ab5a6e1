import JSON
import Weaviate
import Foundation
import TestSupport
import Testing

/// The node of the copy's tests answers as real servers did while collections were copied.
struct RecordedCopyTests {
  static let transcripts = RecordedBehaviourTests.files.filter { $0.hasPrefix("copy@") }

  /// The status, and of the response what a copy goes by.
  private struct Summary: Equatable {
    var status: Int
    var ids: [String]
    var results: [String?]
    var count: Int?

    init(_ status: Int, _ body: JSONValue?) {
      self.status = status
      let list = body?["objects"]?.elements ?? body?.elements ?? []
      ids = list.compactMap { $0["id"]?.string }
      results = list.map { $0["result"]?["status"]?.string }
      let counted = body?["data"]?["Aggregate"]?.members.first?.value
      count = counted?.elements.first?["meta"]?["count"]?.integer
    }
  }

  /// The node that was set aside, with the objects that its pages show.
  private static func source(_ exchanges: [JSONValue], version: String) throws -> ObjectNode {
    let node = try ObjectNode(version: version, time: 1_000, overcounts: false)
    let schema = exchanges.first?["answer"]?.string ?? ""
    let response = try JSONSerialization.jsonObject(with: Data(schema.utf8)) as? [String: Any]
    for fields in response?["classes"] as? [[String: Any]] ?? [] {
      node.add(fields["class"] as? String ?? "", fields)
    }
    for exchange in exchanges where exchange["what"]?.string == "a page" {
      let response = JSONValue(Array((exchange["answer"]?.string ?? "").utf8))
      let isTenant = exchange["request"]?.string?.contains("tenant=anna") == true
      for object in response?["objects"]?.elements ?? [] {
        node.put(
          object["id"]?.string ?? "", in: object["class"]?.string ?? "",
          tenant: isTenant ? "anna" : nil, ["vector": [0, 0]])
      }
    }
    node.set("anna", of: "Letters", "HOT")
    node.set("ben", of: "Letters", "COLD")
    return node
  }

  @Test(arguments: ["reference-routes", "reference-routes-tenants"], ["1.32.5", "1.39.0"])
  func `A node changes references as recorded`(name: String, version: String) throws {
    let data = try Data(
      contentsOf: Repository.recorded.appending(path: "copy-transcripts/\(name)@\(version).json"))
    let node = try ObjectNode(version: version)
    let tenant = name.hasSuffix("tenants") ? "a" : nil
    for (collection, numbers) in [("Article", [1]), ("Author", [2, 3, 4])] {
      node.add(collection, ["multiTenancyConfig": ["enabled": tenant != nil]])
      node.set("a", of: collection, "HOT")
      for number in numbers {
        node.put(
          "0000000\(number)-0000-4000-8000-00000000000\(number)", in: collection, tenant: tenant,
          [:])
      }
    }
    func beacons(_ body: [UInt8]) -> [String]? {
      JSONValue(body)?["properties"]?["by"]?.elements.compactMap { $0["beacon"]?.string }
    }
    // The routes before the first PUT are those that a copy does not use.
    let exchanges = (JSONValue(data)?["exchanges"]?.elements ?? [])
      .drop { $0["request"]?.string?.hasPrefix("PUT") != true }
    for exchange in exchanges {
      let fields = (exchange["request"]?.string ?? "").split(separator: " ").map(String.init)
      let method = try #require(HTTPRequest.Method(rawValue: fields[0]))
      let body = method == .get ? nil : exchange["body"]?.line ?? ""
      let request = HTTPRequest(method, node.base + fields[1], body: body)
      let response = try #require(WebTransport(environment: [:]).send([request]).first)
      #expect((response.status == 200) == (exchange["status"]?.integer == 200), "\(fields)")
      #expect(beacons(response.body) == beacons(Array((exchange["answer"]?.string ?? "").utf8)))
    }
    #expect(exchanges.count > 10)
  }

  @Test(arguments: transcripts)
  func `A node answers a copy as recorded`(file: String) throws {
    let data = try Data(
      contentsOf: Repository.recorded.appending(path: "probe-transcripts/\(file)"))
    let transcript = try #require(JSONValue(Array(data)))
    let exchanges = transcript["exchanges"]?.elements ?? []
    let version = transcript["version"]?.string ?? ""
    let source = try Self.source(exchanges, version: version)
    let target = try ObjectNode(version: version, overcounts: false)
    let transport = WebTransport(environment: [:])
    for (index, exchange) in exchanges.enumerated() {
      let fields = (exchange["request"]?.string ?? "").split(separator: " ").map(String.init)
      let method = try #require(HTTPRequest.Method(rawValue: fields[0]))
      let node = exchange["to"]?.string == "source" ? source : target
      let body = exchange["body"].flatMap { $0 == .null ? nil : $0.line }
      let response = try #require(
        transport.send([HTTPRequest(method, node.base + fields[1], body: body)]).first)
      let recorded = JSONValue(Array((exchange["answer"]?.string ?? "").utf8))
      // Longer responses were cut; an id that the server made up is another one each time.
      let isComplete = recorded != nil && exchange["what"]?.string?.contains("auto-schema") == false
      let expected = Summary(exchange["status"]?.integer ?? 0, isComplete ? recorded : nil)
      #expect(
        Summary(response.status, isComplete ? JSONValue(response.body) : nil) == expected,
        "\(index): \(fields.joined(separator: " "))")
    }
    #expect(exchanges.count > 50)
  }
}
