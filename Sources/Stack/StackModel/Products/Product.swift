package import Basics
package import BuiltInPatterns
import ComposeFile
import YAML

/// A known server program: a row of `Patterns/tables/servers.yaml`.
package struct Product: Sendable {
  /// One word: `postgres`; families with one protocol share it (`mariadb` is a `mysql`).
  package let kind: String
  /// The display name.
  package let title: String
  /// The products of `Patterns/products` that are this server; by default its `kind`.
  private let products: [String]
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
  /// What the server's own lines have, and its messages lack when a client repeats them: `] FATAL:`.
  package let logMarks: [String]
  /// Pieces of the errors that its clients raise, in lower case: `psycopg`.
  private let clientErrors: [String]
  /// Whether settings such as `DB_HOST` can mean it.
  package let isDatabase: Bool
  /// Whether it holds no data or sessions of its clients that a restart could lose.
  package let isStateless: Bool
  /// The common names of settings, for a server that refuses a misspelt one without offering any.
  ///
  /// Names of fewer than six letters are left out, since too many other words are near them.
  package let directives: [String]
  /// The configuration files that the official image reads unless it is told otherwise.
  let reads: [String]
  /// How its image sets up logins; nil where that is not known.
  let logins: LoginSettings?
  /// `private`: not meant for the host's network; `starts-slowly`: accepts connections only some time
  /// after its container starts; `saves-at-stop`: needs time to end; `reads-named-file`: has no
  /// default configuration file.
  package let traits: Set<String>
  /// A lower bound for the memory of an idle server, in MiB.
  package let idleMebibytes: Int?

  package static let all: [Product] = BuiltInPatterns.table("servers").map(Product.init)

  private init(_ row: YAMLNode) {
    func list(_ key: String) -> [String] { row[key]?.texts ?? [] }
    (kind, title) = (row["kind"]?.text ?? "", row["title"]?.text ?? "")
    products = row["products"]?.texts ?? [kind]
    ports = list("ports").compactMap { Int($0) }
    (schemes, hints) = (Set(list("schemes")), Set(list("hints")))
    store = products.flatMap(ImageCatalog.builtIn.folders(ofProduct:)).first(where: \.isStore)
    (capabilities, lacks) = (Set(list("capabilities")), Set(list("lacks")))
    (user, programs, family) = (row["user"]?.text, list("programs"), row["family"]?.text)
    (logMarks, clientErrors) = (list("log-marks"), list("client-errors"))
    (isDatabase, reads) = (row["database"]?.text == "true", list("reads"))
    isStateless = row["stateless"]?.text == "true"
    directives = list("directives")
    traits = Set(list("traits"))
    idleMebibytes = row["idle-mib"]?.text.flatMap { Int($0) }
    logins = row["logins"].map(LoginSettings.init)
  }
}

extension Product {
  /// The server in an image that is packaged at least as closely as asked for.
  package init?(image: String, atLeast packaging: ImageCatalog.Packaging) {
    guard let first = Self.all(in: image, atLeast: packaging).first else { return nil }
    self = first
  }

  /// The family whose lines an image writes, such as `postgres` for `my-postgres:18`.
  package static func family(ofImage image: String) -> String? {
    all(in: image, atLeast: .similar).lazy.compactMap(\.family).first
  }

  /// The database, cache or broker that a service runs, by its products or else by the form of its lines.
  package static func store(among products: Set<String>, writing lines: [String]) -> Product? {
    let stores = all.filter { product in !product.clientErrors.isEmpty }
    return stores.first { store in store.products.contains(where: products.contains) }
      ?? stores.first { store in
        2 * lines.count { line in store.logMarks.contains(where: line.containsBytes) } > lines.count
      }
  }

  /// Whether the error of a client is its answer, by its words or by the products whose rules know it.
  package func hasAnswered(_ error: String, knownOf raising: Set<String>) -> Bool {
    products.contains(where: raising.contains)
      || clientErrors.contains(where: error.lowercased().containsBytes)
  }

  private static func all(in image: String, atLeast packaging: ImageCatalog.Packaging) -> [Product]
  {
    guard !image.isEmpty else { return [] }
    let names = ImageCatalog.builtIn.products(in: image, atLeast: packaging).map(\.name)
    return names.isEmpty ? [] : all.filter { $0.products.contains(where: names.contains) }
  }
}

extension ComposeService {
  /// The parts of the image's name; nil for a service that is only built.
  package var imageReference: ImageReference? { image.map { ImageReference($0.value) } }

  /// Whether its image holds a product, whatever its command runs.
  package func hasImage(of product: String, atLeast packaging: ImageCatalog.Packaging) -> Bool {
    image.map { ImageCatalog.builtIn.has(product, in: $0.value, atLeast: packaging) } ?? false
  }

  /// The product that the service runs, official image or another packaging of it.
  package var product: Product? { product(.repackaged) }

  /// The product, if the image is the official or vendor one, whose data paths are known.
  package var officialProduct: Product? { product(.official) }

  private func product(_ packaging: ImageCatalog.Packaging) -> Product? {
    let found = image.flatMap { Product(image: $0.value, atLeast: packaging) }
    return found.flatMap { runs($0) ? $0 : nil }
  }

  /// Whether the command starts the server, and not a client or a job: `mysqldump -h a shop`.
  private func runs(_ product: Product) -> Bool {
    let programs = product.programs
    guard !programs.isEmpty else { return true }
    let words = commandWords
    guard let first = words.first, !first.hasPrefix("-") else { return true }
    return words.joined(separator: " ").split { ";&|\n".contains($0) }.contains { command in
      let names = command.split { " \t'\"()".contains($0) }
        .filter { !$0.hasPrefix("-") && !$0.contains("=") }
        .compactMap { String($0).lastPathPart }.drop(while: Self.shellWords.contains)
      guard let program = names.first else { return false }
      // The server's name is also that of its user and database: `chown postgres`, `psql -U postgres`.
      let isLauncher = Self.launchers.contains(program) || program.hasSuffix(".sh")
      return (isLauncher ? names : [program]).contains {
        $0.contains("entrypoint") || programs.contains($0)
      }
    }
  }

  /// The words that may stand before the program of a shell command.
  private static let shellWords: Set<String> = [
    "sh", "bash", "ash", "exec", "env", "nohup", "then", "else", "do", "{",
  ]

  /// The programs that start another one, which is among their arguments.
  private static let launchers: Set<String> = [
    "gosu", "su-exec", "su", "sudo", "runuser", "setpriv", "tini", "dumb-init", "nice", "numactl",
    "taskset", "dockerize",
  ]
}

extension Product {
  /// The texts that only the server's own lines have, where clients repeat its messages.
  package static func logMarks(ofFamily family: String) -> [String] {
    all.filter { $0.family == family }.flatMap(\.logMarks)
  }

  /// The folders of the own images of a family.
  package static func dataFolders(ofFamily family: String) -> [DataFolder] {
    all.filter { $0.family == family }.flatMap(\.products)
      .flatMap(ImageCatalog.builtIn.folders(ofProduct:))
  }

  /// The product whose clients use a URL scheme, also with a driver: `postgresql+asyncpg`.
  static func implied(scheme: String) -> Product? {
    let base = String(scheme.prefix { $0 != "+" })
    return all.first { $0.schemes.contains(base) }
  }

  /// The product that the last fitting word of a key names, as `REDIS` in `APP_REDIS_URL`.
  static func implied(words: ArraySlice<String>) -> Product? {
    words.reversed().lazy.compactMap { byHint[$0] }.first
  }

  private static let byHint: [String: Product] = Dictionary(
    all.flatMap { product in product.hints.map { ($0, product) } }
  ) { first, _ in first }
}
