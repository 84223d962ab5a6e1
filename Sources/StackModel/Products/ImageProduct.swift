/// The known server that an image holds; the only way from an image to a `Product`.
package struct ImageProduct {
  /// How closely the image follows the product's own, the loosest first.
  package enum Packaging: Comparable {
    /// Its name only contains the product's (`my-postgres`), so it writes the product's lines.
    case derived
    /// It has the product's name (`bitnami/redis`), so it also has its ports and variables.
    case repackaged
    /// It is the official image or the vendor's, so it also has its paths and programs.
    case official
  }

  package let product: Product
  package let packaging: Packaging

  /// Namespaces whose images are the vendor's own, or made from the official ones.
  private static let vendorNamespaces: Set<String> = [
    "pgvector", "postgis", "timescale",
    "clickhouse", "coreos", "docker.elastic.co/elasticsearch", "gcr.io/etcd-development", "grafana",
    "minio", "prom", "quay.io/coreos", "quay.io/minio", "quay.io/prometheus", "qdrant",
    "semitechnologies", "cr.weaviate.io/semitechnologies", "valkey", "opensearchproject",
  ]
  /// An exporter, console or module of a product is not the product: `prom/node-exporter:v1`.
  private static let companions = [
    "exporter", "console", "admin", "t2v-", "-ui", "commander", "backup",
  ]

  /// Nil for an image that is not known, or is packaged more loosely than asked for.
  package init?(_ image: String, atLeast wanted: Packaging = .derived) {
    let reference = ImageReference(image)
    let name = reference.name.lowercased()
    if let named = Product.all.first(where: { $0.images.contains(name) }) {
      let isOwn = reference.isOfficial || Self.vendorNamespaces.contains(reference.namespace)
      (product, packaging) = (named, isOwn ? .official : .repackaged)
    } else if wanted == .derived, !Self.companions.contains(where: { name.contains($0) }),
      let similar = Product.all.first(where: { $0.nameParts.contains { name.contains($0) } })
    {
      (product, packaging) = (similar, .derived)
    } else {
      return nil
    }
    guard packaging >= wanted else { return nil }
  }

  /// The family of an image's product, such as `postgres` for `postgres:18.1-alpine`.
  package static func of(image: String) -> String? { ImageProduct(image)?.product.family }

  /// The version in an image's tag; nil for `latest` and digests.
  package static func version(inImage image: String) -> String? {
    ImageReference(image).tag.flatMap { $0.first?.isNumber == true || $0.first == "v" ? $0 : nil }
  }
}
