import Basics
package import Findings

/// Finds the modules, endpoints, models and vectors in the schema that explain logged errors.
///
/// None of these is a fault until a request fails, so each is reported only beside its error.
package struct CollectionNeeds {
  private let view: NodeView
  private let collections: [CollectionSchema]
  private let logged: FindingSet

  /// Nil if no node returned its schema.
  package init?(_ cluster: ClusterView, logged: FindingSet) {
    guard let view = cluster.views.first(where: { ($0.schema ?? $0.localSchema) != nil }) else {
      return nil
    }
    self.view = view
    collections = view.schema ?? view.localSchema ?? []
    self.logged = logged
  }

  package var findings: [Finding] {
    let providerErrors = [
      "provider-path-unknown", "provider-refuses", "provider-not-resolved", "provider-timeout",
      "ollama-model-missing",
    ]
    return (has(providerErrors) ? endpoints : [])
      + (has(["module-not-enabled", "near-text-unknown"]) ? unloaded + unvectorized : [])
      + (has(["vector-unknown", "target-vector-required"]) ? vectors : [])
      + (has(["collection-unknown", "no-schema"]) ? [names] : []) + unnamedModules
  }

  private func has(_ errors: [String]) -> Bool {
    errors.contains { logged.contains("weaviate/request/\($0)") }
  }

  /// The endpoints of modules; `http://localhost:8000` and `http://llm:8000/v1` are suspect.
  private var endpoints: [Finding] {
    collections.prefix(200).flatMap { collection in
      collection.modules.flatMap { module -> [Finding] in
        // Without an endpoint, the modules for Ollama call the node's own container.
        let isOllama = module.name.hasSuffix("-ollama")
        guard let url = module.url ?? (isOllama ? "http://localhost:11434" : nil) else { return [] }
        let key = module.endpointKey ?? "apiEndpoint"
        let authority = url.split(separator: "/").dropFirst().first ?? ""
        let host = String(authority.split(separator: "@").last?.prefix { $0 != ":" } ?? "")
        let values: [String: [String]] = [
          "collection": [collection.name], "object": [key], "peer": [host], "module": [module.name],
          "url": [url],
          "model": module.model.map { [$0] } ?? [],
        ]
        let setting = "\(key) of \(module.name) in \(collection.name)"
        var found = [finding("module-endpoint", "\(setting) is \(url)", values)]
        if ["localhost", "127.0.0.1"].contains(host) {
          found.append(
            finding("module-on-localhost", "\(setting) is the node's own container", values))
        }
        if module.name.hasSuffix("-openai"), url.contains("/v1") {
          found.append(
            finding("base-url-has-path", "\(setting) has /v1, and Weaviate adds it again", values))
        }
        return found
      }
    }
  }

  private var unloaded: [Finding] {
    guard let loaded = view.modules else { return [] }
    return collections.flatMap { collection in
      Set(collection.usedModules).subtracting(loaded).sorted().map {
        finding(
          "module-not-loaded", "\(collection.name) uses \($0), which the node has not loaded",
          ["module": [$0]])
      }
    }
  }

  /// The collections that the lines of some errors mention.
  private func mentioned(by errors: String...) -> [CollectionSchema] {
    let lines = errors.flatMap { logged.all("weaviate/request/\($0)") }.flatMap(\.samples)
    let text = lines.map(\.text).joined(separator: " ").lowercased()
    let words: [Substring] = text.split { !($0.isLetter || $0.isNumber || $0 == "_") }
    return collections.filter { words.contains($0.name.lowercased()[...]) }
  }

  /// A collection without a vectorizer has no `nearText`, whichever modules are loaded.
  private var unvectorized: [Finding] {
    mentioned(by: "near-text-unknown").filter(\.vectorizers.isEmpty).map { collection in
      finding("no-vectorizer", "\(collection.name) has no vectorizer", [:])
    }
  }

  /// Of several loaded modules of one kind, a collection has none until it names one.
  private var unnamedModules: [Finding] {
    let lines: [Evidence] = logged.all("weaviate/request/generative-module-off").flatMap(\.samples)
    return [("rerank", "reranker-"), ("generate", "generative-")].compactMap { field, kind in
      let loaded: [String] = (view.modules ?? []).filter { $0.hasPrefix(kind) }.sorted()
      let words: [Substring] = lines.map { $0.text.split { !$0.isAlphanumeric(or: "_") } }
        .filter { $0.contains(field[...]) }.flatMap(\.self)
      let asked: CollectionSchema? = collections.first { collection in
        words.contains("\(collection.name)Additional"[...])
          && !collection.usedModules.contains { $0.hasPrefix(kind) }
      }
      guard let asked, loaded.count > 1 else { return nil }
      return finding(
        "module-not-named",
        "The node has \(loaded.listed(max: 4)), and \(asked.name) names none of them",
        ["collection": [asked.name]])
    }
  }

  private var vectors: [Finding] {
    mentioned(by: "vector-unknown", "target-vector-required").map { collection in
      finding(
        "collection-vectors",
        collection.vectorNames.isEmpty
          ? "\(collection.name) has no named vectors"
          : "\(collection.name) has the named vectors \(collection.vectorNames.listed(max: 8))",
        ["collection": [collection.name]])
    }
  }

  private var names: Finding {
    finding(
      "collection-names",
      collections.isEmpty
        ? "The schema has no collection"
        : "The schema has \(collections.map(\.name).sorted().listed(max: 8))", [:])
  }

  private func finding(_ name: String, _ title: String, _ values: [String: [String]]) -> Finding {
    let source = view.source(view.schema == nil ? .schemaLocal : .schema)
    return Finding(
      api: name, severity: .info, title: title, about: .service(view.service),
      samples: [(source, title)], values: values)
  }
}
