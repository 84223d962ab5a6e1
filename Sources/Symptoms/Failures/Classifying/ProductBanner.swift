import Basics
import BuiltInPatterns
import Findings
import Rules

/// Tells from its own log which product a service runs, where neither its name nor its image does.
enum ProductBanner {
  private static let startWords: Set<Substring> = ["starting", "started"]
  /// The words that may stand between the name of a product and its version.
  private static let fillers: Set<Substring> = ["version", "server", "v"]
  private static let maxLength: Int = 240

  /// The products that announce their start with a version, or log a line that only they write.
  static func products(in activity: Activity, _ library: RuleLibrary) -> Set<String> {
    let lines = activity.readyLines.map { line in String(line.messageText.prefix(maxLength)) }
    let names = Set(lines.flatMap(announcedNames))
    let announced = library.products.filter { product in
      !names.isDisjoint(with: [product.name] + product.imageNames)
    }
    return Set(announced.map(\.name) + lines.compactMap(library.index.productThatIsReady))
  }

  /// The words before a version in `Starting Grafana version=11.2.0` or `Keycloak 26.0.5 started`.
  private static func announcedNames(in line: String) -> [String] {
    let words = line.lowercased().split { character in !character.isAlphanumeric(or: ".-") }
      .filter { word in !fillers.contains(word) }
    return words.indices.dropLast().compactMap { index in
      let numbers = words[index + 1].trimmingPrefix("v").split(separator: ".").prefix(2)
      let isVersion = numbers.count == 2 && numbers.allSatisfy { $0.first?.isNumber == true }
      // In `Starting shop with Redis 7.2`, the program is another one.
      let follows = index > 0 && startWords.contains(words[index - 1])
      let precedes = index == 0 && !startWords.isDisjoint(with: words)
      return isVersion && (follows || precedes) ? String(words[index]) : nil
    }
  }
}
