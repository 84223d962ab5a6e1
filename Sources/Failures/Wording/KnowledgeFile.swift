import Findings
package import YAML

/// Reads the files of `Patterns/products` and `Patterns/wording`; their form is in
/// `Patterns/README.md`.
package struct KnowledgeFile: Sendable {
  package let path: String
  private let text: Text

  private enum Text {
    case read([UInt8])
    case parsed(PackedYAML)
  }

  package init(path: String, bytes: [UInt8]) {
    self.path = path
    text = .read(bytes)
  }

  /// Takes a file that was parsed when the program was built, and checked before.
  package init(path: String, document: PackedYAML) {
    self.path = path
    text = .parsed(document)
  }

  private var isChecked: Bool { if case .parsed = text { true } else { false } }

  /// What is wrong with a file, and where.
  package struct Problem: Error, CustomStringConvertible {
    package var path: String
    /// 1-based.
    package var line: Int
    package var message: String

    package var description: String { "\(path):\(line): \(message)" }
  }

  /// General wordings of one class, or of lines that are none.
  struct WordingList {
    var name: String
    var line: Int
    var title: String
    /// Whole wordings, and single words that only hint.
    var says: [String]
    var words: [String]
  }

  /// `ports`, `needs`, `upgrade` and `notes` have no effect; users' files may still have them.
  private static let productKeys = [
    "product", "images", "ready", "refuses", "harmless", "data", "ports", "needs", "upgrade",
    "notes", "source", "own-build",
  ]
  private static let refusalKeys = [
    "says", "class", "object", "means", "fix", "versions", "source", "where",
  ]

  /// As `product`, but of a built-in file without the advice, which few runs need.
  ///
  /// Every start reads hundreds of these, and to build their trees takes most of that time.
  func briefProduct() throws(Problem) -> ProductKnowledge {
    guard case .parsed(let root) = text else { return try product() }
    let name = root["product"]?.scalar ?? ""
    return ProductKnowledge(
      name: name, images: root["images"]?.scalars ?? [], ready: root["ready"]?.scalars ?? [],
      refusals: (root["refuses"]?.items ?? []).compactMap { node in
        FailureClass(rawValue: node["class"]?.scalar ?? "").map {
          ProductKnowledge.Refusal(
            product: name, says: node["says"]?.scalars ?? [], failureClass: $0,
            object: node["object"]?.scalar, means: "", fix: "")
        }
      },
      harmless: (root["harmless"]?.items ?? []).flatMap { ($0["says"] ?? $0).scalars },
      data: (root["data"]?.items ?? []).compactMap { node in
        node["path"].map {
          ProductKnowledge.DataFolder(path: $0.scalar, owner: node["uid"]?.scalar)
        }
      })
  }

  func product() throws(Problem) -> ProductKnowledge {
    let root = try root()
    try allow(root, Self.productKeys)
    let name = try required(root, "product")
    var refusals: [ProductKnowledge.Refusal] = []
    for node in root["refuses"]?.items ?? [] {
      try allow(node, Self.refusalKeys)
      refusals.append(
        ProductKnowledge.Refusal(
          product: name, says: try wordings(node["says"], at: node),
          failureClass: try failureClass(node["class"] ?? node), object: node["object"]?.text,
          means: try required(node, "means"), fix: try required(node, "fix"),
          versions: node["versions"]?.text.flatMap { VersionRange($0) }))
    }
    var harmless: [String] = []
    for node in root["harmless"]?.items ?? [] {
      harmless += try wordings(node["says"] ?? node, at: node)
    }
    return ProductKnowledge(
      name: name, images: root["images"]?.items.compactMap(\.text) ?? [],
      ready: try root["ready"].map { node throws(Problem) in try wordings(node, at: node) } ?? [],
      refusals: refusals, harmless: harmless,
      data: root["data"]?.items.compactMap { node in
        node["path"]?.text.map {
          ProductKnowledge.DataFolder(path: $0, owner: node["uid"]?.text)
        }
      } ?? [])
  }

  func wordingList() throws(Problem) -> WordingList {
    let root = try root()
    try allow(root, ["class", "title", "says", "words"])
    return WordingList(
      name: try required(root, "class"), line: root["class"]?.line ?? 1,
      title: try required(root, "title"),
      says: try root["says"].map { node throws(Problem) in try wordings(node, at: node) } ?? [],
      words: root["words"]?.items.compactMap(\.text) ?? [])
  }

  // MARK: Shapes

  private func root() throws(Problem) -> YAMLNode {
    let bytes: [UInt8]
    switch text {
    case .read(let read): bytes = read
    case .parsed(let document): return document.node()
    }
    do {
      guard let document = try YAMLStream(bytes).documents.first else {
        throw problem(1, "the file is empty")
      }
      return document
    } catch let error as YAMLError {
      throw problem(error.line, error.message)
    } catch let error as Problem {
      throw error
    } catch {
      throw problem(1, "\(error)")
    }
  }

  func problem(_ line: Int, _ message: String) -> Problem {
    Problem(path: path, line: line, message: message)
  }

  private func allow(_ node: YAMLNode, _ keys: [String]) throws(Problem) {
    guard !isChecked else { return }
    guard node.isMapping else { throw problem(node.line, "expected keys and values") }
    for entry in node.entries where !keys.contains(entry.key.text ?? "") {
      throw problem(
        entry.key.line,
        "unknown key `\(entry.key.text ?? "?")`; known are \(keys.joined(separator: ", "))")
    }
  }

  private func required(_ node: YAMLNode, _ key: String) throws(Problem) -> String {
    guard let text = node[key]?.text, !text.isEmpty else {
      throw problem(node.line, "`\(key)` is missing")
    }
    return text
  }

  /// One wording or a list of them, each of which can be read.
  private func wordings(_ node: YAMLNode?, at parent: YAMLNode) throws(Problem) -> [String] {
    let nodes = node.map { $0.text == nil ? $0.items : [$0] } ?? []
    guard !nodes.isEmpty else { throw problem(parent.line, "`says` is missing") }
    var texts: [String] = []
    for node in nodes {
      guard let text = node.text, isChecked || Wording(text) != nil else {
        throw problem(
          node.line, "no wording: it needs literal text, and a brace of the text is written twice")
      }
      texts.append(text)
    }
    return texts
  }

  func failureClass(_ node: YAMLNode) throws(Problem) -> FailureClass {
    guard let known = node.text.flatMap(FailureClass.init) else {
      let all = FailureClass.allCases.map(\.rawValue).joined(separator: ", ")
      throw problem(node.line, "`class` is one of \(all)")
    }
    return known
  }
}
