/// Recognizes configuration files by name, as opposed to source code, data and logs.
package enum ConfigurationFile {
  private static let extensions: Set<Substring> = [
    "conf", "cfg", "cnf", "ini", "yaml", "yml", "toml", "properties", "template", "tmpl", "env",
    "hcl", "vcl", "config", "xml", "json",
  ]
  private static let names: Set<Substring> = ["caddyfile", "corefile", "config"]
  /// Files with those extensions that hold dependencies, evidence or another project.
  private static let others = ["package", "composer", "compose", "inspect", "lock", "manifest"]

  /// Whether a file holds settings of a program: `nginx.conf` and `Caddyfile`, not `package.json`.
  package static func matches(_ path: String) -> Bool {
    let name = (path.split(separator: "/").last ?? "").lowercased()
    guard !others.contains(where: { name.contains($0) }), !path.contains("node_modules/") else {
      return false
    }
    let parts = name.split(separator: ".")
    return names.contains(name[...]) || name.contains(".") && extensions.contains(parts.last ?? "")
  }
}
