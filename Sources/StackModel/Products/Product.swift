import BuiltInPatterns
import ComposeFile
import YAML

/// A known server program: a row of `Patterns/tables/servers.yaml`.
package struct Product: Sendable {
  /// One word: `postgres`; families with one protocol share it (`mariadb` is a `mysql`).
  package let kind: String
  /// The display name.
  package let title: String
  /// The last parts of image names.
  package let images: Set<String>
  /// The default ports of the image, the main one first.
  package let ports: [Int]
  /// URL schemes of its clients.
  package let schemes: Set<String>
  /// Words at the front of clients' variables: `PG` of `PGHOST`.
  package let hints: Set<String>
  /// The folder in which the official image keeps its data, from the product's own file.
  let store: DataFolder?
  /// The capabilities that the official image's start needs when it starts as root.
  package let capabilities: Set<String>
  /// Programs that the official image does not have, but that health checks often call.
  package let lacks: Set<String>
  /// The user that the image runs as; nil when it starts as root.
  package let user: String?
  /// The programs by which an overridden command still is the server; empty where any command is.
  package let programs: [String]
  /// The prefix of the signatures and causes that apply to it.
  package let family: String?
  /// Parts of image names by which any packaging of it is known.
  package let nameParts: [String]
  /// What the server's own lines have, and its messages lack when a client repeats them: `] FATAL:`.
  package let logMarks: [String]

  package static let all: [Product] = BuiltInPatterns.table("servers").map(Product.init)

  private init(_ row: YAMLNode) {
    func list(_ key: String) -> [String] { row[key]?.texts ?? [] }
    (kind, title) = (row["kind"]?.text ?? "", row["title"]?.text ?? "")
    (images, ports) = (Set(list("images")), list("ports").compactMap { Int($0) })
    (schemes, hints) = (Set(list("schemes")), Set(list("hints")))
    store = list("images").flatMap(DataCatalog.builtIn.folders(ofImageNamed:)).first(
      where: \.isStore)
    (capabilities, lacks) = (Set(list("capabilities")), Set(list("lacks")))
    (user, programs, family) = (row["user"]?.text, list("programs"), row["family"]?.text)
    (nameParts, logMarks) = (list("name-parts"), list("log-marks"))
  }
}

extension ComposeService {
  /// The product that the service runs, official image or another packaging of it.
  package var product: Product? {
    guard let name = imageReference?.name, let product = Product.byImage[name] else { return nil }
    return runs(product) ? product : nil
  }

  /// Whether the command starts the server, and not a client or a job: `mysqldump -h a shop`.
  private func runs(_ product: Product) -> Bool {
    let programs = product.programs
    guard !programs.isEmpty else { return true }
    let words = commandWords
    guard let first = words.first, !first.hasPrefix("-") else { return true }
    let names = words.flatMap { $0.split { " \t\n;&|/'\"".contains($0) } }
    return names.contains { name in
      name.contains("entrypoint") || programs.contains { $0 == name }
    }
  }

  /// The product, if the image is the official or vendor one, whose data paths are known.
  package var officialProduct: Product? {
    guard let image = imageReference, let product else { return nil }
    if image.isOfficial { return product }
    return Product.vendorNamespaces.contains(image.namespace) ? product : nil
  }
}

extension Product {
  /// Namespaces whose images are the vendor's own, or made from the official ones.
  package static let vendorNamespaces: Set<String> = [
    "pgvector", "postgis", "timescale",
    "clickhouse", "coreos", "docker.elastic.co/elasticsearch", "gcr.io/etcd-development", "grafana",
    "minio", "prom", "quay.io/coreos", "quay.io/minio", "quay.io/prometheus", "qdrant",
    "semitechnologies", "cr.weaviate.io/semitechnologies", "valkey", "opensearchproject",
  ]

  /// The product whose clients use a URL scheme or a variable such as `REDIS_URL`; nil if none.
  package static func implied(scheme: String? = nil, hint: String) -> Product? {
    if let scheme {
      let base = scheme.split(separator: "+").first.map(String.init) ?? scheme
      let product = all.first { $0.schemes.contains(scheme) || $0.schemes.contains(base) }
      if let product { return product }
    }
    let words = Set(hint.uppercased().split(separator: "_").map(String.init))
    return all.first { !$0.hints.isDisjoint(with: words) }
  }

  package static let byImage: [String: Product] = Dictionary(
    all.flatMap { product in product.images.map { ($0, product) } }
  ) { first, _ in first }
}
