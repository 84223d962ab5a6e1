import Basics
import StackModel
import YAML

/// A module that needs a service or a storage location: a row of `weaviate-modules.yaml`.
struct WeaviateModule: TableRow {
  /// As ENABLE_MODULES names it.
  let name: String
  /// The variables for that location; one of them must be set.
  let variables: [String]
  /// What the names of its published images have in common; nil where there is no service.
  let image: String?
  /// The switch that lets a node start without the service; nil where there is none.
  let waitSwitch: String?
  /// The port on which the published images listen.
  let port: Int

  static let table: String = "weaviate-modules"
  static let all: [WeaviateModule] = builtInRows()

  init(_ row: YAMLNode) throws(TableError) {
    try row.allowKeys("name", "variables", "image", "port", "wait")
    (name, variables) = (try row.required("name"), try row.requiredList("variables"))
    (image, waitSwitch) = (row["image"]?.text, row["wait"]?.text)
    port = try row["port"]?.parsed { Int($0) } ?? 8080
  }

  /// Whether the variables hold the address of a service.
  var isService: Bool { image != nil }

  /// The module whose published image a service runs; nil for images of other names.
  static func served(by image: ImageReference) -> WeaviateModule? {
    all.first { $0.image.map(image.name.contains) ?? false }
  }

  /// The variables that hold the address of a module's service.
  static let endpointVariables: Set<String> = Set(
    all.filter(\.isService).flatMap(\.variables) + ["TRANSFORMERS_QUERY_INFERENCE_API"])
}

extension WeaviateNode {
  /// The names in ENABLE_MODULES, without blanks around them.
  var enabledModules: [String] { setting("ENABLE_MODULES")?.trimmedList ?? [] }

  /// Vendors whose modules need nothing beside the server (`configure_api.go`, default modules).
  private static let vendors: Set<String> = [
    "aws", "cohere", "databricks", "digitalocean", "google", "huggingface", "jinaai", "mistral",
    "morph", "nvidia", "octoai", "openai", "palm", "twelvelabs", "voyageai", "weaviate",
  ]

  /// Whether a module such as `text2vec-cohere` is on without being named in ENABLE_MODULES.
  func hasVendorModule(_ name: String) -> Bool {
    guard let vendor = name.split(separator: "-").last, Self.vendors.contains(String(vendor)) else {
      return false
    }
    let (on, off) = ("ENABLE_API_BASED_MODULES", "API_BASED_MODULES_DISABLED")
    return (!ignores(on) && isOn(on)) || (!ignores(off) && !isOn(off))
  }
}
