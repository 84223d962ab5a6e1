/// Matches services to member names when only responses are available.
///
/// No response says which member the node itself is. A node that lists only one member is that
/// member. Otherwise the service's name must equal a member's, or contain exactly one
/// (`weaviate-node1` for `node1`). A name that two services match is given to neither.
package enum NodeNaming {
  /// The expected nodes, with the names that can be determined.
  package static func named(_ expected: [ExpectedNode], responses: [SavedResponse])
    -> [ExpectedNode]
  {
    let cluster = ClusterView(expected: expected, responses: responses)
    let free = cluster.listedNames.subtracting(cluster.expectedNames)
    var claims: [String: [Int]] = [:]
    for (index, node) in expected.enumerated() where node.node == nil {
      let alone = cluster.view(ofService: node.service)?.nodes?.map(\.name) ?? []
      if alone.count == 1, free.contains(alone[0]) {
        claims[alone[0], default: []].append(index)
      } else if let name = match(node.service, free) {
        claims[name, default: []].append(index)
      }
    }
    var result = expected
    for (name, indices) in claims where indices.count == 1 { result[indices[0]].node = name }
    return result
  }

  private static func match(_ service: String, _ members: Set<String>) -> String? {
    if members.contains(service) { return service }
    let words = service.split { !$0.isLetter && !$0.isNumber }
    let fitting = members.filter { name in
      let parts = name.split { !$0.isLetter && !$0.isNumber }
      return !parts.isEmpty && words.firstRange(of: parts) != nil
    }
    return fitting.count == 1 ? fitting.first : nil
  }
}
