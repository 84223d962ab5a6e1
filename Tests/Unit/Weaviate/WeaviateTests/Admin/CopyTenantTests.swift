import WeaviateCopy
import Foundation
import Synchronization
import TestSupport
import Testing

/// Tenants, also those that are not active.
struct CopyTenantTests {
  private static var tenants: ObjectNode.Fields { ["multiTenancyConfig": ["enabled": true]] }

  private func cluster(_ states: [String: String]) throws -> CopyCluster {
    let cluster = try CopyCluster()
    cluster.source.add("Letters", Self.tenants)
    for (tenant, state) in states {
      cluster.source.set(tenant, of: "Letters", state)
      cluster.source.put(CopyCluster.id(1), in: "Letters", tenant: tenant, ["vector": [1]])
    }
    return cluster
  }

  @Test func `Active and inactive tenants are copied with their state`() throws {
    let cluster = try cluster(["anna": "HOT", "ben": "COLD"])
    let report = cluster.run()
    #expect(report.isComplete, "\(report)")
    #expect(cluster.target.count("Letters", tenant: "anna") == 1)
    #expect(cluster.target.count("Letters", tenant: "ben") == 1)
    #expect(cluster.target.states("Letters") == ["anna": "HOT", "ben": "COLD"])
  }

  @Test func `The source's tenants are left as they were`() throws {
    let cluster = try cluster(["anna": "HOT", "ben": "COLD"])
    cluster.run()
    #expect(cluster.source.states("Letters") == ["anna": "HOT", "ben": "COLD"])
  }

  @Test func `A tenant that the cluster has keeps its state, which is named`() throws {
    let cluster = try cluster(["anna": "HOT"])
    cluster.target.add("Letters", Self.tenants)
    cluster.target.set("anna", of: "Letters", "COLD")
    let report = cluster.run()
    #expect(!report.isComplete && report.names("active on the source are inactive on the target"))
    #expect(cluster.target.count("Letters", tenant: "anna") == 1)
    #expect(cluster.target.states("Letters") == ["anna": "COLD"])
  }

  @Test func `A tenant that the key may not activate is named, and the rest is copied`() throws {
    let cluster = try cluster(["anna": "HOT", "ben": "COLD"])
    cluster.fill("Notes", 1)
    cluster.source.intercept { $0.method == "PUT" ? .init(403) : nil }
    let report = cluster.run()
    #expect(report.stopped == nil && report.names("tenant ben: is inactive"))
    #expect(!report.isComplete && !report.names("may still be active"))
    #expect(report.total.copied == 2 && cluster.target.states("Letters")["ben"] == "COLD")
  }

  @Test func `An offloaded tenant is named, and the others are copied`() throws {
    let cluster = try cluster(["anna": "HOT", "carl": "FROZEN"])
    let report = cluster.run()
    #expect(!report.isComplete)
    #expect(report.total.samples.contains { $0.hasPrefix("tenant carl") })
    #expect(cluster.target.states("Letters") == ["anna": "HOT"])
  }

  @Test func `States are put back when the cluster goes away`() throws {
    let cluster = try cluster(["ben": "COLD"])
    cluster.target.intercept { request in
      request.isCreation ? .init(0, ending: .reset) : nil
    }
    #expect(cluster.run().stopped != nil)
    #expect(cluster.source.states("Letters") == ["ben": "COLD"])
    #expect(cluster.target.states("Letters") == ["ben": "COLD"])
  }

  @Test func `States are put back after a signal, and were named before`() throws {
    let cluster = try cluster(["ben": "COLD"])
    cluster.target.intercept { request in
      if request.isCreation { cluster.isInterrupted.withLock { $0 = true } }
      return nil
    }
    defer { cluster.target.intercept(nil) }
    #expect(cluster.run().stopped == "interrupted")
    #expect(
      [cluster.source, cluster.target].allSatisfy { $0.states("Letters") == ["ben": "COLD"] })
    #expect(cluster.notices.withLock { $0 }.contains { $0.contains("killed (ben)") })
  }

  @Test func `Active tenants need no notice`() throws {
    let cluster = try cluster(["anna": "HOT"])
    cluster.run()
    #expect(cluster.notices.withLock { $0 }.isEmpty)
  }

  @Test func `A state that cannot be put back is named`() throws {
    let cluster = try cluster(["ben": "COLD"])
    cluster.source.intercept { $0.body.contains("COLD") ? .init(422) : nil }
    #expect(cluster.run().names("may still be active"))
  }

  @Test(arguments: [("*", true), ("Let*", true), ("Other", false)])
  func `A key that may not list the tenants is noticed`(scope: String, isComplete: Bool) throws {
    let cluster = try cluster([:])
    let permissions = [
      #"{"action":"read_collections","collections":{"collection":"*"}}"#,
      #"{"action":"read_aliases","aliases":{"alias":"*","collection":"*"}}"#,
      #"{"action":"read_tenants","tenants":{"collection":"\#(scope)","tenant":"*"}}"#,
    ]
    let info = #"{"roles":[{"permissions":[\#(permissions.joined(separator: ","))]}]}"#
    cluster.source.intercept { $0.path == "/v1/users/own-info" ? .init(200, text: info) : nil }
    let report = cluster.run { $0.bearer = "key" }
    #expect(report.isComplete == isComplete)
    #expect(report.names("read_tenants") != isComplete)
  }

  @Test func `Without a leader the active tenants are copied, and the rest is named`() throws {
    let cluster = try cluster(["anna": "HOT", "ben": "COLD"])
    let message = "failed to execute query: leader not found, can not resolve nodes [node3,node2]"
    cluster.source.intercept { request in
      guard request.path.hasSuffix("/tenants") else { return nil }
      return request.headers["consistency"] == "false"
        ? .init(200, text: "[]") : .init(422, text: #"{"error":[{"message":"\#(message)"}]}"#)
    }
    let report = cluster.run()
    #expect(cluster.target.count("Letters", tenant: "anna") == 1)
    #expect(!report.isComplete && report.names("no leader"))
  }

  @Test func `More tenants than fit into one request`() throws {
    let names = (0..<230).map { "t\($0)" }
    let cluster = try cluster(Dictionary(names.map { ($0, "HOT") }) { first, _ in first })
    #expect(cluster.run().total.copied == 230)
  }
}
