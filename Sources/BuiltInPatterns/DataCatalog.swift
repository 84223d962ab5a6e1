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

/// Where products keep their data, by image.
package struct DataCatalog: Sendable {
  /// The images of one product, without tags and in lower case, and its folders.
  package typealias Entry = (images: [String], folders: [DataFolder])

  private let entries: [Entry]

  package init(_ entries: [Entry]) {
    self.entries = entries.filter { !$0.folders.isEmpty }
  }

  /// That of the files in `Patterns/products`.
  package static let builtIn: DataCatalog = DataCatalog(
    BuiltInPatterns.files.filter { $0.id.hasPrefix("products/") }.map { file -> Entry in
      let members = file.document.members
      func items(_ key: String) -> [YAMLNode] {
        members.first { $0.key == key }?.value.node.items ?? []
      }
      return (
        items("images").compactMap { $0.text?.lowercased() },
        items("data").compactMap(DataFolder.init)
      )
    })

  /// The stores of all products.
  package var stores: [DataFolder] { entries.flatMap(\.folders).filter(\.isStore) }

  /// The folders of an image, or of a mirror of it.
  ///
  /// A publisher that packages many products (`linuxserver/{app}`) has its own layout, so the
  /// folders of a product's own image do not apply to its images.
  package func folders(ofImage image: String) -> [DataFolder] {
    let name = Self.withoutTag(image)
    let namespace = name.split(separator: "/").dropLast().last ?? ""
    let products = entries.filter { $0.images.contains { Self.isImage(name, $0) } }
    let stated = products.flatMap(\.folders).filter {
      $0.publisher.map { namespace.hasPrefix($0) } ?? false
    }
    let packaging = entries.first { $0.images.contains("\(namespace)/{app}") }
    let usual = products.filter { product in
      let isMain = product.images[0].split(separator: "/").dropLast().last == namespace
      return stated.isEmpty && (packaging == nil || isMain)
    }
    let own = usual.flatMap(\.folders).filter { $0.publisher == nil }
    let all = stated + own
    return all.isEmpty ? packaging?.folders ?? [] : all
  }

  /// The folders of the product that has an image with this last part of its name.
  package func folders(ofImageNamed name: String) -> [DataFolder] {
    let product = entries.first { $0.images.contains { Self.isImage($0, name) } }
    return product?.folders.filter { $0.publisher == nil } ?? []
  }

  /// Whether an image, named without its tag, is a listed one or a mirror of it.
  package static func isImage(_ name: String, _ listed: String) -> Bool {
    name == listed || name.hasSuffix("/" + listed)
  }

  /// `docker.io/library/postgres:17@sha256:…` is `postgres`.
  package static func withoutTag(_ image: String) -> String {
    var name = Substring(image.lowercased())
    if let digest = name.firstIndex(of: "@") { name = name[..<digest] }
    let last = name.lastIndex(of: "/") ?? name.startIndex
    if let tag = name[last...].firstIndex(of: ":") { name = name[..<tag] }
    for prefix in ["docker.io/", "library/"] where name.hasPrefix(prefix) {
      name = name.dropFirst(prefix.count)
    }
    return String(name)
  }
}
