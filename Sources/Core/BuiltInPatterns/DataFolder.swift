package import YAML

/// A folder in which a product keeps files: an entry of `data` in its file.
package struct DataFolder: Equatable, Sendable {
  package var path: String
  /// `uid`: the user that it must belong to, as chown takes it.
  package var owner: String?
  /// `of`: the publisher whose images use it; nil for the product's own images.
  package var publisher: String?
  /// `store`: a server keeps its data there, and only one process may use it.
  package var isStore: Bool
  /// `variable` and `option`: the settings that move a store.
  package var variable: String?
  package var options: [String]
  /// `relative`: without these settings the store lies in the working folder, wherever that is.
  package var isRelative: Bool
  /// `volume`: the image declares a volume there.
  package var isDeclaredVolume: Bool
  /// `written`: the product cannot do its work unless it may write there.
  package var isWritten: Bool
  /// `read`: it holds the user's configuration, code or media, whose owner is to stay.
  package var isOnlyRead: Bool

  package init?(_ node: YAMLNode) {
    guard let path = node["path"]?.text else { return nil }
    func isSet(_ key: String) -> Bool { node[key]?.text == "true" }
    self.path = path
    (owner, publisher, variable) = (node["uid"]?.text, node["of"]?.text, node["variable"]?.text)
    options = node["option"]?.texts ?? []
    (isStore, isRelative, isDeclaredVolume) = (isSet("store"), isSet("relative"), isSet("volume"))
    (isWritten, isOnlyRead) = (isSet("written"), isSet("read"))
  }
}
