import ComposeChecks
import StackModel

/// A Weaviate module that needs a service or a storage location.
struct WeaviateModule: Sendable {
  /// As ENABLE_MODULES names it.
  let name: String
  /// The variables for that location; one of them must be set.
  let variables: [String]
  /// Whether the variable is the address of a service.
  var isService = true
  /// What the names of its published images have in common; nil where there is no service.
  var image: String?
  /// The switch that lets a node start without the service; nil where there is none.
  var waitSwitch: String?
  /// The ports on which the published inference containers listen.
  var ports: Set<Int> = [8080]

  static let all: [WeaviateModule] = [
    WeaviateModule(
      name: "text2vec-transformers",
      variables: ["TRANSFORMERS_INFERENCE_API", "TRANSFORMERS_PASSAGE_INFERENCE_API"],
      image: "transformers-inference", waitSwitch: "TRANSFORMERS_WAIT_FOR_STARTUP"),
    WeaviateModule(
      name: "text2vec-contextionary", variables: ["CONTEXTIONARY_URL"], image: "contextionary",
      ports: [9999]),
    WeaviateModule(
      name: "text2vec-gpt4all", variables: ["GPT4ALL_INFERENCE_API"], image: "gpt4all",
      waitSwitch: "GPT4ALL_WAIT_FOR_STARTUP"),
    WeaviateModule(
      name: "text2vec-model2vec", variables: ["MODEL2VEC_INFERENCE_API"], image: "model2vec",
      waitSwitch: "MODEL2VEC_WAIT_FOR_STARTUP"),
    WeaviateModule(
      name: "multi2vec-clip", variables: ["CLIP_INFERENCE_API"], image: "multi2vec-clip",
      waitSwitch: "CLIP_WAIT_FOR_STARTUP"),
    WeaviateModule(
      name: "multi2vec-bind", variables: ["BIND_INFERENCE_API"], image: "multi2vec-bind"),
    WeaviateModule(name: "img2vec-neural", variables: ["IMAGE_INFERENCE_API"], image: "img2vec"),
    WeaviateModule(
      name: "qna-transformers", variables: ["QNA_INFERENCE_API"], image: "qna-transformers",
      waitSwitch: "QNA_WAIT_FOR_STARTUP"),
    WeaviateModule(
      name: "ner-transformers", variables: ["NER_INFERENCE_API"], image: "ner-transformers",
      waitSwitch: "NER_WAIT_FOR_STARTUP"),
    WeaviateModule(
      name: "sum-transformers", variables: ["SUM_INFERENCE_API"], image: "sum-transformers",
      waitSwitch: "SUM_WAIT_FOR_STARTUP"),
    WeaviateModule(
      name: "reranker-transformers", variables: ["RERANKER_INFERENCE_API"],
      image: "reranker-transformers", waitSwitch: "RERANKER_WAIT_FOR_STARTUP"),
    WeaviateModule(
      name: "text-spellcheck", variables: ["SPELLCHECK_INFERENCE_API"], image: "spellcheck"),
    WeaviateModule(name: "backup-s3", variables: ["BACKUP_S3_BUCKET"], isService: false),
    WeaviateModule(name: "backup-gcs", variables: ["BACKUP_GCS_BUCKET"], isService: false),
    WeaviateModule(name: "backup-azure", variables: ["BACKUP_AZURE_CONTAINER"], isService: false),
    WeaviateModule(
      name: "backup-filesystem", variables: ["BACKUP_FILESYSTEM_PATH"], isService: false),
  ]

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
    let isSwitchedOn = isOn("ENABLE_API_BASED_MODULES") && has(.vendorModulesByDefault) != true
    let isDefault = has(.vendorModulesByDefault) ?? true
    return isSwitchedOn || (isDefault && !isOn("API_BASED_MODULES_DISABLED"))
  }
}
