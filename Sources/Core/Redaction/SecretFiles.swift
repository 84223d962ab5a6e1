/// Recognises files whose whole content is a secret.
package enum SecretFiles {
  /// Whether a file beside a compose file is a password, a token or a key as a whole.
  ///
  /// `secrets/db_password.txt` is; `secrets/app.yaml` has names and is read like other settings.
  package static func isSecret(_ path: String) -> Bool {
    let parts = path.split(separator: "/")
    guard let name = parts.last else { return false }
    let pieces = name.split(separator: ".")
    let fileExtension = pieces.count > 1 ? pieces.last?.lowercased() ?? "" : ""
    if structured.contains(fileExtension) { return false }
    if keyExtensions.contains(fileExtension) { return true }
    let stem = fileExtension.isEmpty ? name : name.dropLast(fileExtension.count + 1)
    return parts.dropLast().contains { $0 == "secrets" || $0 == ".secrets" }
      || SecretNames.kind(of: Array(stem.utf8)) != nil
  }

  /// Extensions of structured files, which are scanned like other text.
  private static let structured: Set<String> = [
    "yaml", "yml", "json", "toml", "ini", "conf", "cfg", "cnf", "env", "properties", "xml", "sh",
    "sql", "py", "js", "ts", "rb", "go", "log", "md", "crt", "cer", "lua", "acl", "template",
    "tmpl",
  ]

  private static let keyExtensions: Set<String> = [
    "key", "p12", "pfx", "jks", "keytab", "htpasswd",
  ]
}
