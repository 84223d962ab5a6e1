extension CheckCase {
  /// One Weaviate node and its application.
  static let application: [CheckCase] = [
    CheckCase(
      rule: "weaviate/variable-misspelled", fires: single("QUERY_MAXIMUM_RESULT: '50'"),
      isSilent: single("QUERY_MAXIMUM_RESULTS: '50', MY_OWN_SETTING: x"),
      fixes: ["w.environment.QUERY_MAXIMUM_RESULTS=50", "w.environment.QUERY_MAXIMUM_RESULT"]),
    CheckCase(
      rule: "weaviate/variable-misspelled", fires: single("COHERE_API_KEY: '${KEY}'"),
      isSilent: single("COHERE_API_KEY: a, COHERE_APIKEY: a"),
      fixes: ["w.environment.COHERE_APIKEY=${KEY}", "w.environment.COHERE_API_KEY"],
      files: [".env": "KEY=secret\n"]),
    CheckCase(
      rule: "weaviate/node-proxied", fires: single("HTTPS_PROXY: 'http://p.example:3128'"),
      isSilent: single("HTTPS_PROXY: 'http://p.example:3128', NO_PROXY: 172.16.0.0/12"),
      fixes: ["w.environment.NO_PROXY=10.0.0.0/8,172.16.0.0/12,192.168.0.0/16"]),
    CheckCase(
      rule: "weaviate/client-proxied",
      fires: single(client: "https_proxy: 'http://p.example:3128', no_proxy: localhost"),
      isSilent: single(client: "https_proxy: 'http://p.example:3128', no_proxy: 'localhost,w'"),
      fixes: ["app.environment.no_proxy=localhost,w"]),
    CheckCase(
      rule: "weaviate/profile-inactive", fires: single(keys: "profiles: [search],"),
      isSilent: single()),
    CheckCase(
      rule: "weaviate/subnet-not-private", fires: single() + subnet("172.40.0.0/16"),
      isSilent: single() + subnet("172.30.0.0/16")),
    CheckCase(
      rule: "peer-port-differs",
      fires: single("GRPC_PORT: '6000'", client: "WEAVIATE_GRPC_URL: 'http://w:50051'"),
      isSilent: single(client: "WEAVIATE_GRPC_URL: 'http://w:50051'"),
      fixes: ["app.environment.WEAVIATE_GRPC_URL=http://w:6000"]),
  ]

  /// A compose file with the node `w` and the client `app`; the arguments are flow YAML.
  static func single(_ node: String = "", client: String = "", keys: String = "") -> String {
    """
    services:
      w: {image: 'semitechnologies/weaviate:1.32.5', \(keys) environment: {\(node)}}
      app: {build: ., environment: {WEAVIATE_URL: 'http://w:8080', \(client)}}

    """
  }

  private static func subnet(_ range: String) -> String {
    "networks: {default: {ipam: {config: [{subnet: \(range)}]}}}\n"
  }
}
