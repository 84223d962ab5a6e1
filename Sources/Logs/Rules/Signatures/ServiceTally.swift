import Basics
import Findings
import LogStream
import Matching

/// All that the matcher knows about one service.
///
/// What it counts does not depend on the order in which the service states its version or product:
/// whether a signature may speak of the service is decided when the findings are asked for.
struct ServiceTally {
  var name: String
  /// The signatures that matched, ascending, and side by side their tallies: a search is faster than a hash.
  private(set) var signatures: [Int] = []
  var tallies: [SignatureTally] = []
  /// For each of them whether it applies to `current`; nil until it was compared with it.
  private var isInRange: [Bool?] = []
  /// The products that it is known to be: it has written what only they write, or their version.
  private(set) var products: Set<String> = []
  /// One of them: a comparison is cheaper than a set.
  private var lastProduct = ""
  /// The versions that the records state, in order of first sight.
  private(set) var stated: [String] = []
  /// The version that the last record with one stated, and as numbers.
  private var current = ""
  private var currentVersion: SoftwareVersion?
  /// The numbers of the first versions that were stated.
  private var numbers: [(text: String, version: SoftwareVersion?)] = []
  /// The service's and the image's name in lower case.
  private var images: [String] = []

  private static let maxStated = 16
  private static let maxVersionLength = 64  // bytes

  init(name: String) { self.name = name }

  mutating func add(image: String) {
    let image = image.lowercased()
    if !images.contains(image) { images.append(image) }
  }

  /// The index in `tallies` of a signature's tally, which is made if there is none.
  mutating func indexOfTally(_ signature: Int) -> Int {
    let low = signatures.insertionIndex { $0 < signature }
    if low < signatures.count, signatures[low] == signature { return low }
    signatures.insert(signature, at: low)
    tallies.insert(SignatureTally(), at: low)
    isInRange.insert(nil, at: low)
    return low
  }

  // MARK: Who it is

  /// Notes that a signature matched one of its records.
  mutating func noteMatch(of entry: CompiledSignature) {
    guard entry.signature.identifies, lastProduct != entry.signature.product else { return }
    lastProduct = entry.signature.product
    products.insert(lastProduct)
  }

  /// Notes a version that a record states.
  mutating func note(_ text: ByteText, of product: String) {
    if text.holds(current) { return }
    for index in isInRange.indices { isInRange[index] = nil }
    if let known = numbers.first(where: { text.holds($0.text) }) {
      (current, currentVersion) = known
      return
    }
    let version = text.string(limit: Self.maxVersionLength)
    current = version
    currentVersion = SoftwareVersion(version)
    if numbers.count < Self.maxStated { numbers.append((version, currentVersion)) }
    if !stated.contains(version), stated.count < Self.maxStated { stated.append(version) }
    products.insert(product)
  }

  mutating func add(products: [String], stated: [String]) {
    self.products.formUnion(products)
    for version in stated where !self.stated.contains(version) { self.stated.append(version) }
  }

  /// Whether a signature applies to the version that the present record states.
  mutating func isInStatedRange(_ entry: CompiledSignature, tally: Int) -> Bool {
    if let known = isInRange[tally] { return known }
    let applies = currentVersion.flatMap { entry.signature.versions?.contains($0) } ?? true
    isInRange[tally] = applies
    return applies
  }

  // MARK: What may speak of it

  /// Whether a signature may speak of the service: it is restricted to no services, or a name of
  /// the service or its image is among them, or the service is known to be of its product.
  func isAdmitted(_ signature: Rule) -> Bool {
    if signature.services.isEmpty || products.contains(signature.product) { return true }
    let names = [name.lowercased()] + images
    return signature.services.contains { part in names.contains { $0.contains(part) } }
  }

  /// Whether a version that is known of the service is one that the signature applies to, or none
  /// is known.
  func isInKnownRange(_ signature: Rule) -> Bool {
    guard let range = signature.versions else { return true }
    guard signature.product == SignatureMatcher.weaviate else { return true }
    let known = stated.compactMap(SoftwareVersion.init)
    return known.isEmpty || known.contains(where: range.contains)
  }

  /// All matches of a signature that may speak of the service.
  func admitted(_ matches: SignatureTally, of signature: Rule) -> Tally? {
    var tally = matches.sure
    if isInKnownRange(signature) { tally.merge(matches.unsure) }
    return tally.count > 0 && isAdmitted(signature) ? tally : nil
  }

  // MARK: Merging

  mutating func merge(_ other: ServiceTally, _ index: RuleIndex) {
    for (number, later) in zip(other.signatures, other.tallies) {
      let tally = indexOfTally(number)
      tallies[tally].merge(later, of: index[number].signature)
    }
    add(products: Array(other.products), stated: other.stated)
    for image in other.images { add(image: image) }
  }

  mutating func shift(lines: Int) {
    for index in tallies.indices { tallies[index].shift(lines: lines) }
  }
}

extension ByteText {
  /// Whether the text is this one.
  func holds(_ whole: String) -> Bool {
    whole.utf8.count == count && whole.withByteText { equals($0) }
  }
}
