import BuiltInPatterns
import Findings
import YAML

/// A parsed rule file: a list of `rules` with the facts of their product, or a single signature.
package struct RuleFile: Sendable {
  package let file: PatternFile
  /// The id under which it replaces a file of an earlier folder.
  let id: String
  /// The rules with an id, and those without.
  private(set) var signatures: [Rule] = []
  private(set) var messages: [MessageRule] = []
  private(set) var fileErrors: [Rule] = []
  private(set) var formats: [LogFormat] = []
  private(set) var product: ProductFacts?
  /// The class whose general rules it holds, with the headline for them.
  private(set) var classTitle: (failureClass: FailureClass, title: String)?
  package private(set) var problems: [PatternProblem] = []

  private static let keys = [
    "product", "images", "image-names", "data", "query", "source", "class", "title", "rules",
    "formats", "reported-by", "repository",
  ]

  package init(_ file: PatternFile) {
    self.file = file
    let isWording = file.id.hasPrefix("wording/")
    id = isWording ? "general/" + file.id.dropFirst("wording/".count) : file.id
    let root: YAMLNode
    do {
      if let builtIn = file.builtIn {
        root = builtIn.node(without: "rules")
      } else {
        root = try file.root()
      }
    } catch {
      problems = [error]
      return
    }
    var reader = RuleReader(file)
    if !root.isMapping {
      reader.report(root.line, "expected keys and values, such as match, meaning and fix")
    } else if root["rules"] != nil || file.builtIn?["rules"] != nil || root["formats"] != nil
      || isWording
      || id.hasPrefix("products/") && root["match"] == nil
    {
      readList(root, &reader, isWording: isWording)
    } else {
      reader.read(root, id: file.id)
    }
    (signatures, messages, problems) = (reader.signatures, reader.messages, reader.problems)
    fileErrors = reader.fileErrors
  }

  var messageRules: [Rule] { messages.compactMap(\.rule) }

  package var rules: [Rule] { signatures + messageRules + fileErrors }

  private mutating func readList(_ root: YAMLNode, _ reader: inout RuleReader, isWording: Bool) {
    reader.checkKeys(root, Self.keys, of: "a file of rules", tolerating: RuleReader.formerKeys)
    if let name = root["product"].flatMap({ reader.text($0, "product") }) {
      reader.product = name
      product = ProductFacts(name: name) { root[$0] }
    } else if id.hasPrefix("products/") || root["images"] != nil {
      return reader.report(root.line, "product is missing")
    }
    if let known = root["class"]?.text.flatMap(FailureClass.init), let title = root["title"]?.text {
      classTitle = (known, title)
    }
    if let node = root["reported-by"] {
      reader.reporter = reader.choice(node, "reported-by", of: Rule.Reporter.allCases)
    }
    if let list = root["rules"] {
      if list.items.isEmpty { reader.report(list.line, "rules: a list of rules") }
      reader.read(list: list.items)
    }
    if let list = file.builtIn?["rules"] { reader.read(builtIn: list.items) }
    if let list = root["formats"] {
      if list.items.isEmpty { reader.report(list.line, "formats: a list of formats") }
      formats = list.items.compactMap { reader.format($0) }
    }
    if isWording { reader.readFormerWording(root) } else { reader.readFormerProduct(root) }
  }
}
