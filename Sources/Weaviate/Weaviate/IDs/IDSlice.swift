/// The stored objects whose ids begin alike, so that one filter matches them all.
struct IDSlice {
  /// In lower case.
  let prefix: String
  /// In the order of their ids.
  let objects: [ListedObject]

  /// A prefix with more letters is tried only in lower case and in capitals.
  private static let maxMixedLetters = 4

  /// The largest slice at the start of a listing that has none of its `neighbours`.
  static func first(of listed: ArraySlice<ListedObject>, excluding neighbours: [String]) -> IDSlice
  {
    let id: String = listed.first?.id ?? ""
    let length: Int = neighbours.map { sharedLength($0, id) + 1 }.max() ?? 0
    let prefix = String(id.prefix(length))
    return IDSlice(prefix: prefix, objects: Array(listed.prefix { $0.id.hasPrefix(prefix) }))
  }

  static func sharedLength(_ first: String, _ second: String) -> Int {
    zip(first.utf8, second.utf8).prefix { $0 == $1 }.count
  }

  /// The same objects in slices with longer prefixes; none for a whole id.
  var parts: [IDSlice] {
    guard let first = objects.first?.id, let last = objects.last?.id, first != prefix else {
      return []
    }
    let shared: Int = first == last ? prefix.count : Self.sharedLength(first, last)
    let groups = Dictionary(grouping: objects) { String($0.id.prefix(shared + 1)) }
    return groups.map(IDSlice.init).sorted { $0.prefix < $1.prefix }
  }

  /// The ways to write the prefix, the usual ones first: the index of ids keeps a batch's case.
  var spellings: [String] {
    let letters: Int = prefix.count(where: \.isLetter)
    guard letters > 0 else { return [prefix] }
    let usual: [String] = [prefix, prefix.uppercased()]
    guard letters <= Self.maxMixedLetters else { return usual }
    var all: [String] = [""]
    for digit in prefix {
      let forms: [String] = digit.isLetter ? ["\(digit)", digit.uppercased()] : ["\(digit)"]
      all = all.flatMap { start in forms.map { start + $0 } }
    }
    return usual + all.filter { !usual.contains($0) }
  }
}
