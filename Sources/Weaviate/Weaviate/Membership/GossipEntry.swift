/// One entry of CLUSTER_JOIN.
package struct GossipEntry: Equatable {
  /// As it was written.
  package var text: String
  package var host: String
  /// Nil means the joining node's own gossip port; 0 means an invalid number.
  package var port: Int?

  package init(_ text: String) {
    let sides = text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
    self.text = text
    host = String(sides.first ?? "")
    port = sides.count > 1 ? Int(sides[1]) ?? 0 : nil
  }
}
