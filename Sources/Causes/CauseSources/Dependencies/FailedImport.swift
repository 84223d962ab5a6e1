import Basics

/// What an error of Python or Node says about an import that failed.
package struct FailedImport: Hashable {
  /// The first part of the module's name, with the scope of a Node package.
  let module: String
  let isOfNode: Bool
  /// The name that an installed package lacks; nil if the package itself is missing.
  private(set) var member: String?

  /// The Python packages whose modules have a name that cannot be derived from theirs.
  private static let packages: [String: String] = [
    "PIL": "pillow", "cv2": "opencv-python", "sklearn": "scikit-learn", "bs4": "beautifulsoup4",
    "MySQLdb": "mysqlclient", "rest_framework": "djangorestframework", "fitz": "pymupdf",
    "corsheaders": "django-cors-headers", "pkg_resources": "setuptools", "grpc": "grpcio",
  ]

  init?(_ line: String) {
    func quoted(after lead: String) -> String? {
      line.firstRange(of: lead + " '").map { String(line[$0.upperBound...].prefix { $0 != "'" }) }
    }
    let exported = quoted(after: "does not provide an export named")
    let ofNode =
      quoted(after: "Cannot find module") ?? quoted(after: "Cannot find package")
      ?? (exported == nil ? nil : quoted(after: "The requested module"))
    // Python names the file of the module, which may be the user's own.
    member = exported ?? (line.contains("-packages/") ? quoted(after: "cannot import name") : nil)
    guard let name = ofNode ?? quoted(after: member == nil ? "No module named" : "' from"),
      name.trimmingPrefix("@").first?.isLetter == true, name.count < 200,
      name.allSatisfy({ $0.isAlphanumeric(or: "@/._-") })
    else { return nil }
    isOfNode = ofNode != nil
    module = name.split(separator: isOfNode ? "/" : ".").prefix(name.first == "@" ? 2 : 1).joined(
      separator: "/")
    // Python names the first part that it misses; several packages share a namespace.
    if !isOfNode, member == nil, module != name {
      guard !["google", "azure", "opentelemetry"].contains(module) else { return nil }
      member = name
    }
  }

  /// The last ones in a log.
  package static func all(in log: ArraySlice<UInt8>) -> [FailedImport] {
    let errors = log.split(separator: 0x0A).filter { $0.contains("Error".utf8) }
    return errors.suffix(32).compactMap {
      FailedImport(String(decoding: $0.prefix(2000), as: UTF8.self))
    }.distinct()
  }

  /// The folder above the Python module of this name to which a file belongs, if it does.
  package func folder(holding file: String) -> String? {
    let parts = file.dropLast(3).split(separator: "/")
    guard !isOfNode, file.hasSuffix(".py"), let index = parts.lastIndex(of: module[...]) else {
      return nil
    }
    return parts[..<index].joined(separator: "/")
  }

  /// Whether a package has the module, as `PyYAML` has `yaml` and `psycopg2-binary` has `psycopg2`.
  func isProvided(by package: String) -> Bool {
    guard !isOfNode else { return package == module }
    let affixes: Set<Substring> = ["python", "binary", "headless", "client", "cpu"]
    func stem(_ name: String) -> Substring {
      name.lowercased().split(whereSeparator: "-_.".contains).filter { !affixes.contains($0) }
        .joined().trimmingPrefix("py")
    }
    return [module, "django-" + module, Self.packages[module] ?? module].map(stem).contains(
      stem(package))
  }
}
