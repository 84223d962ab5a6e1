/// Some of the user's changes, taken back.
package struct Reversal {
  /// Each change as `FILE:LINE`.
  package let places: [String]
  /// The files without those changes.
  package let files: [String: [UInt8]]
  /// Whether the lines hold a secret, so that no diff is printed.
  package let isHidden: Bool
  package let effect: RemedyEffect

  /// Whether the user has added lines, or words to a line, and not merely changed a value.
  package var removesAddition: Bool = false

  package init(places: [String], files: [String: [UInt8]], isHidden: Bool, effect: RemedyEffect) {
    (self.places, self.files, self.isHidden, self.effect) = (places, files, isHidden, effect)
  }
}
