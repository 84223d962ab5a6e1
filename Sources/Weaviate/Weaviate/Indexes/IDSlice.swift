/// The objects whose ids begin alike.
///
/// The server's index of ids keeps the letter case of a batch, so `a` and `A` are different slices.
struct IDSlice: Hashable, Sendable {
  let prefix: String

  static let all: IDSlice = IDSlice(prefix: "")

  /// In the order in which slices are tested.
  private static let digits: [Character] = Array("0123456789abcdefABCDEF")
  private static let lowestID: String = "00000000-0000-0000-0000-000000000000"

  /// The slices that are one digit longer; none for a whole id.
  var parts: [IDSlice] {
    guard let next = Self.lowestID.dropFirst(prefix.count).first else { return [] }
    let start: String = next == "-" ? prefix + "-" : prefix
    return Self.digits.map { IDSlice(prefix: "\(start)\($0)") }
  }

  var endsInCapital: Bool { prefix.last?.isUppercase == true }
  var hasMixedCase: Bool {
    prefix.contains(where: \.isUppercase) && prefix.contains(where: \.isLowercase)
  }

  /// The id after which a listing reaches this slice; listings ignore the case.
  var cursor: String {
    prefix.isEmpty ? "" : prefix.lowercased() + Self.lowestID.dropFirst(prefix.count)
  }

  /// Its share of some objects, if their ids are random.
  func share(of total: Int) -> Int { total >> (4 * prefix.count) }

  /// Whether the other slice is a smaller part of this one.
  func encloses(_ other: IDSlice) -> Bool { other != self && other.prefix.hasPrefix(prefix) }

  /// Whether a test that has finished the other slice has finished this one too.
  func isDone(after other: IDSlice) -> Bool {
    !encloses(other) && !other.ranks.lexicographicallyPrecedes(ranks)
  }

  private var ranks: [Int] { prefix.compactMap(Self.digits.firstIndex) }
}
