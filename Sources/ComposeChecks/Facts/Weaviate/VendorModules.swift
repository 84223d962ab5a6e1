extension WeaviateNode {
  /// Vendors whose modules need nothing beside the server (`configure_api.go`, default modules).
  private static let vendors: Set<String> = [
    "aws", "cohere", "databricks", "digitalocean", "google", "huggingface", "jinaai", "mistral",
    "morph", "nvidia", "octoai", "openai", "palm", "twelvelabs", "voyageai", "weaviate",
  ]

  /// Whether a module is on without being named in ENABLE_MODULES.
  package func hasVendorModule(_ name: String) -> Bool {
    guard let vendor = name.split(separator: "-").last, Self.vendors.contains(String(vendor)) else {
      return false
    }
    let isSwitchedOn = isOn("ENABLE_API_BASED_MODULES") && has(.vendorModulesByDefault) != true
    let isDefault = has(.vendorModulesByDefault) ?? true
    return isSwitchedOn || (isDefault && !isOn("API_BASED_MODULES_DISABLED"))
  }
}
