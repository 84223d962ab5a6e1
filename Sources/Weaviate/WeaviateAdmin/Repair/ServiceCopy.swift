/// Copies the text of a node's service in a compose file, for voters that lost theirs.
struct ServiceCopy {
  struct Voter {
    var name: String
    /// The volume as the engine calls it.
    var volume: String
    var port: Int
  }

  let node: RepairNode

  /// The file with a service and an external volume for each voter.
  ///
  /// Nil unless the service's own lines give its name, port and volume: a copy must share none.
  func adding(_ voters: [Voter], to text: String) -> String? {
    var lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    guard let name = node.name, let volume = node.volume,
      let start = lines.firstIndex(where: {
        $0.hasPrefix(" ") && $0.split(separator: " ") == ["\(node.service):"]
      })
    else { return nil }
    let end =
      lines[(start + 1)...].firstIndex { line in
        line.contains { $0 != " " } && !line.drop { $0 == " " }.hasPrefix("#")
          && Self.indent(line) <= Self.indent(lines[start])
      } ?? lines.count
    let block = lines[start..<end].filter {
      !$0.contains("container_name:") && !$0.contains("CLUSTER_JOIN")
    }
    guard block.contains(where: { $0.contains("CLUSTER_HOSTNAME") && $0.contains(name) }),
      [node.port, volume].compactMap({ $0 }).allSatisfy({ text in
        block.contains { $0.contains("\(text):") }
      })
    else { return nil }
    let join = "\(node.service):\(node.environment["CLUSTER_GOSSIP_BIND_PORT"] ?? "7946")"
    let copies = voters.flatMap { voter in
      [block[0].replacing(node.service, with: voter.name)]
        + block.dropFirst().flatMap { line -> [String] in
          guard line.contains("CLUSTER_HOSTNAME") else {
            return [
              published(line, at: voter.port).replacing("\(volume):", with: "\(voter.name)-data:")
            ]
          }
          return [
            line.replacing(name, with: voter.name),
            line.replacing(name, with: join).replacing("CLUSTER_HOSTNAME", with: "CLUSTER_JOIN"),
          ]
        }
    }
    lines.insert(contentsOf: copies, at: end)
    guard let section = lines.firstIndex(of: "volumes:") else { return nil }
    let next = lines[(section + 1)...].first { $0.contains(":") } ?? "  "
    let pad = String(repeating: " ", count: max(1, Self.indent(next)))
    let volumes = voters.map { "\(pad)\($0.name)-data: {name: \($0.volume), external: true}" }
    lines.insert(contentsOf: volumes, at: section + 1)
    return lines.joined(separator: "\n")
  }

  /// A line with the node's API port replaced by one that only this machine reaches.
  private func published(_ line: String, at port: Int) -> String {
    guard let old = node.port, let range = line.firstRange(of: "\(old):\(node.innerPort)") else {
      return line
    }
    let start = line[..<range.lowerBound].lastIndex { " \"'[,".contains($0) } ?? line.startIndex
    return line[...start] + "127.0.0.1:\(port):\(node.innerPort)" + line[range.upperBound...]
  }

  private static func indent(_ line: String) -> Int { line.prefix { $0 == " " }.count }
}
