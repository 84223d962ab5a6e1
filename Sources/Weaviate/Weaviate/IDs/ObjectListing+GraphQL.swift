import JSON

/// What the indexes say of the same objects.
extension ObjectListing {
  /// The server's count, which may be too high.
  func upperBound(_ arguments: [String]) throws(TestResult.Reason) -> Int {
    let row: JSONValue? = try query("Aggregate", arguments, "meta{count}").first
    guard let count = row?["meta"]?["count"]?.integer, (0..<1 << 40).contains(count) else {
      throw .noAnswer
    }
    return count
  }

  /// The ids that a query finds, in lower case; an outdated version can repeat one.
  func ids(_ arguments: [String], limit: Int) throws(TestResult.Reason) -> [String] {
    let rows: [JSONValue] = try query("Get", ["limit:\(limit)"] + arguments, "_additional{id}")
    return rows.compactMap { $0["_additional"]?["id"]?.string?.lowercased() }
      .filter(ReplicaDifference.isID)
  }

  private func query(_ verb: String, _ arguments: [String], _ fields: String)
    throws(TestResult.Reason) -> [JSONValue]
  {
    let all: [String] = (tenant.map { [#"tenant:"\#($0)""#] } ?? []) + arguments
    let list: String = all.isEmpty ? "" : "(\(all.joined(separator: ",")))"
    let answer = try node.get("/v1/graphql", graphQL: "{\(verb){\(collection)\(list){\(fields)}}}")
    guard answer["errors"]?.elements.first == nil else { throw .refused }
    guard let rows = answer["data"]?[verb]?[collection], rows.isArray else { throw .noAnswer }
    return rows.elements
  }
}
