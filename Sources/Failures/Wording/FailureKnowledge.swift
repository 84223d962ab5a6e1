import Findings
import YAML

/// How programs say that something went wrong: the wordings that all share, and what each product
/// says.
package struct FailureKnowledge: Sendable {
  /// What a wording tells of a line.
  enum Meaning: Equatable {
    /// A known message of a class; `isHint` for single words.
    case failure(FailureClass, isHint: Bool)
    /// A line with which a product refuses to work.
    case refusal(product: Int, number: Int)
    /// Loud, and nothing is wrong.
    case harmless(product: Int?)
    /// The program serves from here on.
    case ready(product: Int?)
    /// Reports an end or a failure without its reason; `isPointer` where it sends the reader elsewhere.
    case aside(isPointer: Bool)
    /// A supervisor or runtime says that the program is dead.
    case givenUp
    /// Speaks of a port that programs open whether they work or not.
    case sidePort
  }

  package private(set) var products: [ProductKnowledge] = []
  /// The refusals of each product with their advice.
  private(set) var refusals: [Lazy<[ProductKnowledge.Refusal]>] = []
  /// The places in `products` by name.
  private var placesOfName: [String: [Int]] = [:]
  private(set) var titles: [FailureClass: String] = [:]
  private(set) var wordings: [String] = []
  private(set) var meanings: [Meaning] = []
  /// Made when the first line is judged.
  private(set) var index = Lazy { WordingIndex([]) }
  package private(set) var problems: [KnowledgeFile.Problem] = []

  /// Reads the files of both folders; one that is wrong is left out, and `problems` says why.
  package init(products files: [KnowledgeFile] = [], wordings lists: [KnowledgeFile] = []) {
    for file in files {
      do throws(KnowledgeFile.Problem) {
        let brief = try file.briefProduct()
        products.append(brief)
        refusals.append(Lazy { ((try? file.product()) ?? brief).refusals })
      } catch {
        problems.append(error)
      }
    }
    for file in lists {
      do throws(KnowledgeFile.Problem) {
        try add(try file.wordingList(), in: file)
      } catch {
        problems.append(error)
      }
    }
    for (place, product) in products.enumerated() {
      placesOfName[product.name, default: []].append(place)
      for number in product.refusals.indices {
        add(product.refusals[number].says, .refusal(product: place, number: number))
      }
      add(product.harmless, .harmless(product: place))
      add(product.ready, .ready(product: place))
    }
    index = Lazy { [wordings] in WordingIndex(wordings) }
  }

  private mutating func add(_ templates: [String], _ meaning: Meaning) {
    wordings += templates
    meanings += repeatElement(meaning, count: templates.count)
  }

  private mutating func add(
    _ list: KnowledgeFile.WordingList, in file: KnowledgeFile
  ) throws(KnowledgeFile.Problem) {
    let meaning: (ofMessage: Meaning, ofWord: Meaning)
    switch list.name {
    case "harmless": meaning = (.harmless(product: nil), .harmless(product: nil))
    case "ready": meaning = (.ready(product: nil), .ready(product: nil))
    case "aside": meaning = (.aside(isPointer: true), .aside(isPointer: false))
    case "given-up": meaning = (.givenUp, .givenUp)
    case "side-port": meaning = (.sidePort, .sidePort)
    default:
      guard let known = FailureClass(rawValue: list.name) else {
        throw file.problem(list.line, "`\(list.name)` is no class")
      }
      titles[known] = list.title
      meaning = (.failure(known, isHint: false), .failure(known, isHint: true))
    }
    let words = list.words.map { word in
      word.utf8.contains(where: { $0 == UInt8(ascii: "{") || $0 == UInt8(ascii: "}") })
        ? word.replacing("{", with: "{{").replacing("}", with: "}}") : word
    }
    add(list.says, meaning.ofMessage)
    add(words, meaning.ofWord)
  }

  /// What the known wordings in a line tell.
  func meanings(in line: String) -> [Meaning] {
    index.value.matches(in: FoldedText(line)).map { meanings[$0.number] }
  }

  /// The products that an image or a service's name stands for.
  package func products(image: String?, service: String) -> Set<Int> {
    let name = service.lowercased()
    let words = name.split { !$0.isLetter && !$0.isNumber }.map(String.init)
    let named = Set((words + [name]).flatMap { placesOfName[$0] ?? [] })
    guard let image else { return named }
    return named.union(products.indices.filter { products[$0].isMade(from: image) })
  }
}
