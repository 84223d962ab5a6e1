import JSON
import Testing

@testable import Weaviate

struct StartOrderTests {
  /// `seen` has the leader of each member that gossip shows to the node.
  private func node(_ name: String, joins: String = "", seen: [String: String]) -> StartOrder.Node {
    StartOrder.Node(
      service: name, hosts: [name],
      environment: [
        "CLUSTER_HOSTNAME": name, "CLUSTER_JOIN": joins.isEmpty ? "" : "\(joins):7100",
      ],
      seen: seen.compactMap { member, leader in
        RaftStatistics(.object(["name": .string(member), "leaderId": .string(leader)]))
      })
  }

  @Test func `The node that unlinked nodes join comes last`() {
    let nodes = [
      node("a", seen: ["a": "a"]), node("b", joins: "a", seen: ["b": "b"]),
      node("c", joins: "a", seen: ["c": "c"]),
    ]
    #expect(StartOrder(of: nodes).groups == [["b"], ["c"], ["a"]])
  }

  @Test func `The node that linked nodes join comes first`() {
    let seen = ["a": "a", "b": "b", "c": "c"]
    let nodes = [
      node("a", joins: "c", seen: seen), node("b", joins: "c", seen: seen), node("c", seen: seen),
    ]
    #expect(StartOrder(of: nodes).groups == [["c"], ["a"], ["b"]])
  }

  @Test func `The nodes of one cluster start together, after an unlinked one`() {
    let seen = ["a": "b", "b": "b"]
    let nodes = [
      node("a", seen: seen), node("b", joins: "a", seen: seen),
      node("c", joins: "a", seen: ["c": "c"]),
    ]
    #expect(StartOrder(of: nodes).groups == [["c"], ["a", "b"]])
  }

  @Test func `A chain of unlinked nodes starts from its end`() {
    let nodes = [
      node("a", seen: ["a": "a"]), node("b", joins: "a", seen: ["b": "b"]),
      node("c", joins: "b", seen: ["c": "c"]),
    ]
    #expect(StartOrder(of: nodes).groups == [["c"], ["b"], ["a"]])
  }

  @Test func `No node waits for one without a leader`() {
    let nodes = [node("a", joins: "b", seen: [:]), node("b", joins: "a", seen: ["b": "b"])]
    #expect(StartOrder(of: nodes).groups == [["b"], ["a"]])
  }

  @Test(arguments: [
    ([#"{"msg":"election won","tally":1,"term":2}"#], true),
    ([#"msg="election won" action=raft tally=1 term=2"#], true),
    ([#"{"msg":"election won","tally":2,"term":2}"#], false),
    (
      [#"{"msg":"election won","tally":1,"term":2}"#, #"{"msg":"entering follower state"}"#], false
    ),
    ([], false),
  ])
  func `A stopped node is a cluster if it was elected alone`(log: [String], isAlone: Bool) {
    var nodes = [node("a", seen: [:]), node("b", joins: "a", seen: [:])]
    nodes[1].noteElection(in: log)
    #expect((StartOrder(of: nodes).groups == [["b"], ["a"]]) == isAlone)
    #expect(StartOrder.unlinked(nodes) == (isAlone ? ["b"] : []))
  }

  @Test func `A majority is not unlinked while the node that it joins is down`() {
    let seen = ["b": "b", "c": "b"]
    let nodes = [
      node("a", seen: [:]), node("b", joins: "a", seen: seen), node("c", joins: "a", seen: seen),
    ]
    #expect(StartOrder.unlinked(nodes).isEmpty)
  }

  @Test func `A journal keeps the order, and one of an earlier release has none`() {
    let order = StartOrder(of: [node("a", seen: ["a": "a"]), node("b", joins: "a", seen: [:])])
    #expect(StartOrder(order.json) == order && order.leaders == 1)
    #expect(StartOrder(nil) == StartOrder())
  }
}
