import Basics
import YAML

/// The products that each image holds; the only way from an image to a product.
package struct ImageCatalog: Sendable {
  /// How closely an image follows the product's own, the loosest first.
  package enum Packaging: Comparable, Sendable {
    /// No product claims it, and its name contains the product's: `my-postgres`.
    case similar
    /// The product's file lists it (`linuxserver/swag` for nginx), so it writes the product's lines.
    case listed
    /// It has the product's name (`bitnami/redis`), so it also has its ports and variables.
    case repackaged
    /// It is the official image or the vendor's, so it also has its paths and programs.
    case official
  }

  package let products: [ProductFacts]
  /// The indices of the products that may claim an image, by the last part of its name.
  private let claimants: [String: [Int]]
  /// The indices of the products that have `imageNames`.
  private let servers: [Int]

  /// Namespaces whose images are the vendor's own, or made from the official ones.
  private static let vendorNamespaces: Set<String> = [
    "pgvector", "postgis", "timescale",
    "clickhouse", "coreos", "docker.elastic.co/elasticsearch", "gcr.io/etcd-development", "grafana",
    "minio", "prom", "quay.io/coreos", "quay.io/minio", "quay.io/prometheus", "qdrant",
    "semitechnologies", "cr.weaviate.io/semitechnologies", "valkey", "opensearchproject",
  ]
  /// An exporter, console or module of a product is not the product: `oliver006/redis_exporter`.
  private static let companions = [
    "exporter", "console", "admin", "t2v-", "-ui", "commander", "backup",
  ]

  package init(_ products: [ProductFacts]) {
    var claimants: [String: [Int]] = [:]
    for (index, product) in products.enumerated() {
      let listed = product.images.compactMap {
        $0.utf8.split(separator: UInt8(ascii: "/")).last.flatMap(String.init)
      }
      for name in listed + product.imageNames where claimants[name]?.last != index {
        claimants[name, default: []].append(index)
      }
    }
    (self.products, self.claimants) = (products, claimants)
    servers = products.indices.filter { !products[$0].imageNames.isEmpty }
  }

  /// That of the files in `Patterns/products`.
  package static let builtIn: ImageCatalog = ImageCatalog(
    BuiltInPatterns.files.filter { $0.id.hasPrefix("products/") }.compactMap { file in
      let members = file.document.members
      func member(_ key: String) -> YAMLNode? { members.first { $0.key == key }?.value.node }
      return member("product")?.text.map { ProductFacts(name: $0, member: member) }
    })

  /// The products in an image that are packaged at least as closely as asked for.
  package func products(in image: String, atLeast wanted: Packaging) -> [ProductFacts] {
    let reference = ImageReference(image)
    let name = reference.name.lowercased()
    let claims = (claimants[name] ?? []).compactMap { index in
      Self.packaging(of: products[index], in: reference).map { (index: index, packaging: $0) }
    }
    guard claims.isEmpty, wanted == .similar else {
      return claims.filter { $0.packaging >= wanted }.map { products[$0.index] }
    }
    guard !Self.companions.contains(where: { name.containsBytes(of: $0) }) else { return [] }
    return servers.map { products[$0] }.filter { product in
      (product.imageNames + [product.name]).contains { name.containsBytes(of: $0) }
    }
  }

  /// What a report calls a product.
  package func title(of name: String) -> String {
    products.first { product in product.name == name }?.title ?? name
  }

  /// Whether an image holds the product of this name.
  package func has(_ product: String, in image: String, atLeast wanted: Packaging) -> Bool {
    products(in: image, atLeast: wanted).contains { $0.name == product }
  }

  private static func packaging(of product: ProductFacts, in image: ImageReference) -> Packaging? {
    guard product.imageNames.contains(image.name.lowercased()) else {
      return product.lists(image) ? .listed : nil
    }
    return image.isOfficial || vendorNamespaces.contains(image.namespace) ? .official : .repackaged
  }
}

extension ImageCatalog {
  /// The stores of all products.
  package var stores: [DataFolder] { products.flatMap(\.data).filter(\.isStore) }

  /// The folders of a product's own image.
  package func folders(ofProduct name: String) -> [DataFolder] {
    products.first { $0.name == name }?.data.filter { $0.publisher == nil } ?? []
  }

  /// The folders of an image that a product lists, or of a mirror of it.
  ///
  /// A publisher that packages many products (`linuxserver/{app}`) has its own layout, so the
  /// folders of a product's own image do not apply to its images.
  package func folders(ofImage image: String) -> [DataFolder] {
    func publisher(_ image: String) -> String? { ImageReference(image).namespace.lastPathPart }
    let namespace = publisher(image.lowercased())
    let listing = products(in: image, atLeast: .listed).filter { $0.lists(ImageReference(image)) }
    let stated = listing.flatMap(\.data).filter {
      $0.publisher.flatMap { namespace?.hasPrefix($0) } ?? false
    }
    let packager = namespace.flatMap { products(in: "\($0)/{app}", atLeast: .listed).first }
    let usual = listing.filter { product in
      stated.isEmpty && (packager == nil || publisher(product.images[0]) == namespace)
    }
    let all = stated + usual.flatMap(\.data).filter { $0.publisher == nil }
    return all.isEmpty ? packager?.data ?? [] : all
  }
}

extension ProductFacts {
  /// Whether an image is one of `images`, or a mirror of one.
  fileprivate func lists(_ image: ImageReference) -> Bool {
    let repository = image.repository
    return images.contains { repository == $0 || repository.hasSuffix("/" + $0) }
  }
}
