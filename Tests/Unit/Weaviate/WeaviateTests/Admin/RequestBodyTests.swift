@testable import Weaviate
@testable import WeaviateAdmin
@testable import WeaviateCopy
import Testing

/// The exact bodies of requests.
struct RequestBodyTests {
  private static let filter = #"where:{path:[\"id\"],operator:Like,valueText:\"*\"}"#

  @Test func `Only a GraphQL request has a body`() {
    func body(_ request: SavedResponse.APIRequest) -> String? {
      request.httpRequest(at: "", bearer: nil, timeout: 1).body
    }
    #expect(
      body(.ownCount("A"))
        == #"{"query":"{ Aggregate { A(\#(Self.filter)) { meta { count } } } }"}"#)
    #expect(body(.shards("A")) == nil)
  }

  @Test(arguments: [(nil, ""), ("t", #"tenant:\"t\","#)] as [(String?, String)])
  func `A count names a tenant only if there is one`(tenant: String?, argument: String) {
    #expect(
      OwnCount.query(CopyPartition(collection: "A", tenant: tenant))
        == #"{"query":"{Aggregate{A(\#(argument)\#(Self.filter)){meta{count}}}}"}"#)
  }

  @Test(
    arguments: [
      (nil, #""properties":{}"#), ("t", #""properties":{"t":"__logtriage_probe__"},"tenant":"t""#),
    ] as [(String?, String)])
  func `A probe writes a property and a tenant only if it has them`(name: String?, rest: String) {
    let record = ProbeRecord(collection: "A", tenant: name, property: name)
    #expect(
      record.write(through: "", ProbeSettings()).body
        == #"{"class":"A","id":"\#(record.id)",\#(rest)}"#)
  }

  @Test func `A copied object keeps the bytes of its names and values`() throws {
    let partition = CopyPartition(collection: "A", tenant: "t")
    let text =
      #"{"class":"A","id":"\#(CopyCluster.id(1))","properties":{"a\u003c":"\/","b":[1.50, 1e2]},"#
      + #""tenant":"t","vector":[0.10],"vectors":{"v":[9007199254740993]}}"#
    let object = try #require(StoredObject(JSONPieces(text.utf8), in: partition))
    #expect(StoredObject.batch([object], in: partition) == #"{"objects":[\#(text)]}"#)
  }
}
