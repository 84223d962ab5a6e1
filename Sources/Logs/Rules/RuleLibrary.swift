package import BuiltInPatterns
package import Findings
import YAML

/// All rules, products and cause files of some folders; later folders win.
package struct RuleLibrary: Sendable {
  /// All rules, compiled for matching.
  package let index: RuleIndex
  /// Its products, and the images that hold them.
  package let catalog: ImageCatalog
  /// The headline for a failure of each class.
  package let classTitles: [FailureClass: String]
  /// The files of the causes, which the Diagnosis module reads, sorted by id.
  package let causeFiles: [PatternFile]
  /// All that is wrong with the files of rules; a rule with a problem may still be in use.
  package let problems: [PatternProblem]
  /// What a later folder replaced, as `later path replaces earlier path`.
  package let replacements: [String]
  /// The ids of the findings and causes that a project's own folder has a part in.
  package let projectIDs: Set<String>
  private let indexOfID: [String: Int]
  private let lazyDigest: Lazy<String>

  /// The library without any rule.
  package static let empty = RuleLibrary([])

  /// `maxShapes` replaces the number of shapes of lines that a matcher remembers; no result depends on it.
  package init(_ folders: [PatternFolder], maxShapes: Int? = nil) {
    var layers = RuleLayers()
    for folder in folders { layers.add(folder) }
    let files = layers.files.valuesSortedByKey
    let ids = layers.signatures.keys.sorted()
    indexOfID = Dictionary(zip(ids, 0...)) { $1 }
    let messageRules = layers.inherited.map(MessageRule.init) + files.flatMap(\.messages)
    index = RuleIndex(
      signatures: ids.compactMap { layers.signatures[$0] }, messageRules: messageRules,
      formats: layers.formats, maxShapes: maxShapes ?? ShapeCache.usualMaxShapes)
    catalog = ImageCatalog(files.compactMap(\.product))
    classTitles = Dictionary(files.compactMap(\.classTitle)) { $1 }
    causeFiles = layers.causes.valuesSortedByKey
    problems = (layers.problems + files.flatMap(\.problems)).sorted()
    (replacements, projectIDs) = (layers.replacements, layers.projectIDs)
    lazyDigest = Lazy { [causeFiles] in
      ContentHash((files.map(\.file) + causeFiles).map { ContentHash($0) }).digits
    }
  }

  /// 16 hexadecimal digits that change when any file's id or content does.
  package var digest: String { lazyDigest.value }

  /// The rules with an id, sorted by it; each is a copy, and rules are large.
  package var signatures: [Rule] { index.numbers.map { index[$0].signature } }

  /// The signatures that say what their line means, and so need no cause.
  package var advisingSignatures: [Rule] {
    index.numbers.filter { index[$0].signature.meaning != nil }.map { index[$0].signature }
  }

  /// All rules, the signatures first.
  package var rules: [Rule] { signatures + index.messageRules }

  package func signature(_ id: String) -> Rule? { indexOfID[id].map { index[$0].signature } }

  /// What each line shows to be over: signature id → ids, and prefixes as `prefix/*`, of findings.
  package var endings: [String: [String]] {
    let ends = zip(index.ids, index.numbers.map { index[$0].signature.ends })
    return Dictionary(ends.filter { !$1.isEmpty }, uniquingKeysWith: +)
  }

  package var products: [ProductFacts] { catalog.products }

  /// Whether a product's rule is for the version that a service with these images may run.
  package func isForVersion(_ rule: Rule, of images: [String]) -> Bool {
    guard let range = rule.versions else { return true }
    let product = products.first { $0.name == rule.product && !$0.images.isEmpty }
    return product?.mayRun(range, in: images) ?? true
  }

  /// The names of the products that a service runs, by its images and the words of its name.
  package func productNames(ofService service: String, images: [String]) -> Set<String> {
    let name = service.lowercased()
    let words = Set(name.split { !$0.isLetter && !$0.isNumber }.map(String.init) + [name])
    let named = products.filter { words.contains($0.name) }
    let packaged = images.flatMap { catalog.products(in: $0, atLeast: .listed) }
    return Set((named + packaged).map(\.name))
  }
}

extension Dictionary where Key == String {
  /// Sorts the keys alone, since files are large to move.
  fileprivate var valuesSortedByKey: [Value] { keys.sorted().compactMap { self[$0] } }
}
