/// The page's colours; all text has a contrast of at least 4.5 with its background (WCAG 2 AA).
struct HTMLPalette {
  /// CSS colours as `#rrggbb`.
  var background, card, text, muted, line, link: String
  var bad, caution, good, note: String
  var added, addedBackground, removed, removedBackground: String

  static let light = HTMLPalette(
    background: "#ffffff", card: "#f6f7f9", text: "#1b1d21", muted: "#555b66", line: "#d4d8de",
    link: "#0b57d0", bad: "#a8201a", caution: "#7a4b00", good: "#1b6631", note: "#5b3f9e",
    added: "#12461f", addedBackground: "#e3f4e7", removed: "#7a1712", removedBackground: "#fce8e6")

  static let dark = HTMLPalette(
    background: "#15171b", card: "#1e2127", text: "#e7e9ec", muted: "#a9b0bb", line: "#3a3f48",
    link: "#8ab4f8", bad: "#ff9a91", caution: "#f5c26b", good: "#85d398", note: "#c3adf5",
    added: "#b9e6c4", addedBackground: "#12331c", removed: "#ffcbc6", removedBackground: "#45181a")

  /// The palette as CSS custom properties.
  var properties: String {
    """
    --ground:\(background);--card:\(card);--text:\(text);--muted:\(muted);--line:\(line);\
    --link:\(link);--bad:\(bad);--caution:\(caution);--good:\(good);--note:\(note);\
    --added:\(added);--added-ground:\(addedBackground);--removed:\(removed);\
    --removed-ground:\(removedBackground)
    """
  }
}
