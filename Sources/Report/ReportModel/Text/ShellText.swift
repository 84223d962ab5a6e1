/// Heuristics that distinguish shell commands from prose.
package enum ShellText {
  /// Whether a text is a command to copy into a shell.
  ///
  /// `docker compose config --quiet` is one; `PORTS names a port of this machine …` is not.
  package static func isCommand(_ text: String) -> Bool {
    let first = String(text.prefix { $0 != " " && $0 != "\n" })
    if let word = keywords[first] { return text.contains(word) }
    if names.contains(first) { return text.contains { "/-=\"'$|".contains($0) } }
    if programs.contains(first) { return true }
    return text.contains("\n") || text.contains(" | ") || text.contains("$(")
  }

  /// Whether a command has no loop, condition, function, `sed` or `awk`.
  ///
  /// `cp -a data backup` is plain; `for f in *; do cp $f b; done` is not.
  package static func isPlain(_ command: String) -> Bool {
    let parts = command.split { $0.isWhitespace || $0 == ";" }
    return command.count <= 200 && !command.contains("$(") && !command.contains("()")
      && !parts.contains(where: scripting.contains)
  }

  private static let scripting: Set<Substring> = ["do", "done", "then", "esac", "sed", "awk"]

  /// Shell keywords that also begin sentences, each with the keyword that a command needs too.
  private static let keywords = ["for": "do ", "while": "do ", "if": "then", "until": "do "]

  /// Programs whose names are words of everyday language: a sentence has no options or paths.
  private static let names: Set<String> = [
    "file", "test", "free", "head", "tail", "diff", "id", "env", "cat", "echo",
  ]

  private static let programs: Set<String> = [
    "logtriage", "docker", "docker-compose", "podman", "podman-compose", "lsof", "curl", "wget",
    "grep", "ls", "df", "du", "stat", "psql", "pg_isready", "redis-cli", "mysql", "mariadb", "nc",
    "ss", "ip", "ping", "dig", "getent", "nslookup", "openssl", "chown", "chmod",
    "sudo", "dmesg", "journalctl", "jq", "sh", "bash", "etcdctl", "rabbitmqctl", "nginx",
    "sysctl", "ulimit", "tar", "cp", "mv", "sed", "awk",
    "printenv", "python3", "[",
  ]
}
