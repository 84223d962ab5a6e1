extension CheckCase {
  /// Settings of Weaviate that mean something else from one release on.
  static let releases: [CheckCase] = [
    CheckCase(
      rule: "weaviate/rbac-with-anonymous", fires: roles("1.29.0", anonymous: "true"),
      isSilent: roles("1.29.0", anonymous: "false"),
      fixes: ["w1.environment.AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED=false"]),
    CheckCase(
      rule: "weaviate/rbac-with-anonymous", fires: roles("1.28.3", anonymous: "true"),
      isSilent: roles("1.28.2", anonymous: "true")),
    CheckCase(
      rule: "weaviate/rbac-without-root",
      fires: one("1.34.0", ["AUTHORIZATION_RBAC_ENABLED": "true"]),
      isSilent: one(
        "1.34.0",
        ["AUTHORIZATION_RBAC_ENABLED": "true", "AUTHORIZATION_RBAC_ROOT_GROUPS": "admins"])),
    CheckCase(
      rule: "weaviate/module-not-enabled", fires: vectorizer("1.32.0"),
      isSilent: vectorizer("1.33.0")),
    CheckCase(
      rule: "weaviate/module-not-enabled",
      fires: vectorizer("1.33.0", ["API_BASED_MODULES_DISABLED": "true"]),
      isSilent: vectorizer("1.32.0", ["ENABLE_API_BASED_MODULES": "true"])),
    CheckCase(
      rule: "weaviate/module-not-enabled",
      fires: one("1.34.0", ["DEFAULT_VECTORIZER_MODULE": "text2vec-transformers"]),
      isSilent: one("1.34.0", ["DEFAULT_VECTORIZER_MODULE": "text2vec-cohere"])),
    CheckCase(
      rule: "weaviate/module-not-enabled",
      fires: one("1.39.0", ["DEFAULT_VECTORIZER_MODULE": "text2vec-transformers"]),
      isSilent: one("1.40.0", ["DEFAULT_VECTORIZER_MODULE": "text2vec-transformers"])),
    CheckCase(
      rule: "weaviate/default-vectorizer-ignored",
      fires: one("1.40.0", ["DEFAULT_VECTORIZER_MODULE": "text2vec-cohere"]),
      isSilent: one("1.39.0", ["DEFAULT_VECTORIZER_MODULE": "text2vec-cohere"])),
    CheckCase(
      rule: "weaviate/default-vectorizer-ignored",
      fires: one("1.41.3", ["DEFAULT_VECTORIZER_MODULE": "text2vec-cohere"]),
      isSilent: one("1.41.3", ["DEFAULT_VECTORIZER_MODULE": "none"])),
    CheckCase(
      rule: "weaviate/boolean-not-read", fires: one("1.34.0", ["AUTOSCHEMA_ENABLED": "no"]),
      isSilent: one("1.34.0", ["AUTOSCHEMA_ENABLED": "yes"]),
      fixes: ["w1.environment.AUTOSCHEMA_ENABLED=false"]),
    CheckCase(
      rule: "weaviate/env-value-invalid", fires: one("1.34.0", ["QUERY_MAXIMUM_RESULTS": "all"]),
      isSilent: one("1.34.0", ["QUERY_MAXIMUM_RESULTS": "-1", "QUERY_DEFAULTS_LIMIT": "0"])),
    CheckCase(
      rule: "weaviate/ignored-variable",
      fires: one("1.33.0", ["ENABLE_API_BASED_MODULES": "true"]),
      isSilent: one("1.32.0", ["ENABLE_API_BASED_MODULES": "true"])),
    CheckCase(
      rule: "weaviate/ignored-variable",
      fires: one("1.27.10", ["ASYNC_REPLICATION_DISABLED": "true"]),
      isSilent: one("1.27.11", ["ASYNC_REPLICATION_DISABLED": "true"])),
    CheckCase(
      rule: "weaviate/ignored-variable",
      fires: one("1.28.4", ["ASYNC_REPLICATION_DISABLED": "true"]),
      isSilent: one("1.29.11", ["ASYNC_REPLICATION_DISABLED": "true"])),
  ]

  private static func one(_ version: String, _ settings: [String: String]) -> String {
    NodesText(version: version, count: 1, all: settings).text
  }

  private static func vectorizer(_ version: String, _ more: [String: String] = [:]) -> String {
    one(version, more.merging(["DEFAULT_VECTORIZER_MODULE": "text2vec-openai"]) { $1 })
  }

  private static func roles(_ version: String, anonymous: String) -> String {
    one(
      version,
      [
        "AUTHORIZATION_RBAC_ENABLED": "true", "AUTHORIZATION_RBAC_ROOT_USERS": "me",
        "AUTHENTICATION_APIKEY_ENABLED": "true", "AUTHENTICATION_APIKEY_ALLOWED_KEYS": "k",
        "AUTHENTICATION_APIKEY_USERS": "me", "AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED": anonymous,
      ])
  }
}
