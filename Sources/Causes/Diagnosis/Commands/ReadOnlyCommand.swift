/// Decides whether a shell command is read-only.
///
/// It uses an allowlist of programs and their arguments. Unknown commands are rejected, including
/// those that captured values have turned into something else.
package enum ReadOnlyCommand {
  /// Whether a command line is known to change no container, file or data.
  package static func isReadOnly(_ text: String) -> Bool { isReadOnly(text, depth: 0) }

  private static func isReadOnly(_ text: String, depth: Int) -> Bool {
    guard depth < 4, text.utf8.count < 4000 else { return false }
    let shell = ShellCommands(text)
    return shell.isParsed && !shell.commands.isEmpty
      && shell.outputFiles.allSatisfy { $0 == "/dev/null" }
      && shell.commands.allSatisfy { reads($0[...], depth: depth) }
  }

  /// The variables in which a database client gets its login; others, such as PATH, can change what runs.
  private static let loginAssignments = ["MYSQL_PWD=", "u="]

  /// Programs that write nothing whatever their arguments.
  private static let readers: Set<String> = [
    "[", "cat", "command", "cut", "df", "dig", "du", "echo", "egrep", "env", "false", "file",
    "free", "getent", "grep", "head", "id", "jq", "ls", "md5sum", "netstat", "nslookup", "od",
    "ping", "printenv", "printf", "ps", "pwd", "rabbitmq-diagnostics", "sha256sum", "sleep", "ss",
    "stat", "tail", "test", "tr", "true", "ulimit", "uname", "uniq", "wc",
  ]

  /// Programs that are read-only with these leading arguments.
  private static let subcommands: [String: [[String]]] = [
    "etcdctl": [["endpoint"], ["member", "list"], ["alarm", "list"], ["get"]],
    "logtriage": [["analyze"], ["cluster"], ["inspect-input"], ["compose", "check"]],
    "mount": [[]],
    "nginx": [["-t"], ["-T"]],
    "npm": [["ls"], ["list"]],
    "openssl": [["s_client"], ["x509"]],
    "pip": [["list"], ["show"], ["freeze"]],
    "promtool": [["check"]],
    "rabbitmqctl": [
      ["authenticate_user"], ["status"], ["cluster_status"], ["list_users"], ["list_queues"],
      ["list_vhosts"], ["list_permissions"], ["environment"],
    ],
  ]

  private static func reads(_ words: ArraySlice<String>, depth: Int) -> Bool {
    guard let program = words.first else { return false }
    let arguments = words.dropFirst()
    if loginAssignments.contains(where: program.hasPrefix) {
      return arguments.isEmpty || reads(arguments, depth: depth)
    }
    if readers.contains(program) {
      // `env NAME=value program` and `command program` run what they are given.
      guard program == "env" || program == "command" else { return true }
      return arguments.isEmpty || (program == "command" && arguments.first == "-v")
    }
    if let allowed = subcommands[program] {
      let starts = allowed.contains { start in
        start.isEmpty ? arguments.isEmpty : arguments.starts(with: start)
      }
      return starts && !arguments.contains("-out") && !arguments.contains("--yes")
    }
    switch program {
    case "docker", "podman": return DockerCommand.reads(arguments) { reads($0, depth: depth + 1) }
    case "sh", "bash":
      guard arguments.first == "-c", let text = arguments.dropFirst().first else { return false }
      return readsInShell(text, arguments.dropFirst(3), depth: depth + 1)
    case "sudo":
      let enter = ["nsenter", "--target"]
      guard arguments.starts(with: enter), arguments.dropFirst(3).first == "--net" else {
        return false
      }
      return arguments.dropFirst(4).first == "ss"
    case "curl": return readsWithCurl(arguments)
    case "wget": return readsWithWget(arguments)
    case "date": return !arguments.contains { $0 == "-s" || $0.hasPrefix("--set") }
    case "sort": return !arguments.contains { $0.hasPrefix("-o") || $0.hasPrefix("--output") }
    case "sysctl":
      return !arguments.contains { $0.contains("=") || $0.hasPrefix("-w") || $0.hasPrefix("-p") }
    case "redis-check-aof": return !arguments.contains { $0.hasPrefix("--") }
    case "redis-cli": return readsRedis(arguments)
    case "psql", "mariadb", "mysql": return readsSQL(arguments)
    default: return false
    }
  }

  /// Whether an `sh -c` script is read-only; it may pass its arguments on as `"$@"`.
  private static func readsInShell(
    _ text: String, _ arguments: ArraySlice<String>, depth: Int
  ) -> Bool {
    if arguments.isEmpty { return isReadOnly(text, depth: depth) }
    let shell = ShellCommands(text)
    guard depth < 4, shell.isParsed, shell.outputFiles.isEmpty, let last = shell.commands.last,
      last.last == "$@"
    else { return false }
    return shell.commands.dropLast().allSatisfy { reads($0[...], depth: depth) }
      && reads((last.dropLast() + arguments)[...], depth: depth)
  }

  // MARK: Programs with rules of their own

  /// Whether curl only fetches, as in `curl -s http://a:8080/v1/nodes`, or posts a GraphQL query.
  private static func readsWithCurl(_ arguments: ArraySlice<String>) -> Bool {
    var previous = ""
    let isQuery = arguments.contains { $0.hasSuffix("/v1/graphql") }
    for argument in arguments {
      if ["-X", "--request"].contains(previous), !["GET", "HEAD"].contains(argument) {
        return false
      }
      if ["-o", "--output"].contains(previous), argument != "/dev/null" { return false }
      // Weaviate's GraphQL only reads: it has no mutations.
      let sends = argument == "-d" || argument == "--data" || argument == "--data-raw"
      if sends, !isQuery { return false }
      if argument.hasPrefix("-"), argument != "-", !argument.hasPrefix("--") {
        let letters = argument.dropFirst()
        guard
          letters.allSatisfy({ "sSiIkvLHdXowmfgn".contains($0) }) || letters.allSatisfy(\.isNumber)
        else { return false }
        // An attached value (`-XPOST`) is not looked into.
        if letters.count > 1, letters.contains(where: { "XdH".contains($0) }) { return false }
      } else if argument.hasPrefix("--"), !longCurlOptions.contains(argument) {
        return false
      }
      previous = argument
    }
    return !arguments.isEmpty
  }

  private static let longCurlOptions: Set<String> = [
    "--request", "--output", "--data", "--data-raw", "--silent", "--show-error", "--fail",
    "--max-time", "--connect-timeout", "--head", "--include", "--header", "--cacert", "--write-out",
  ]

  /// Whether wget saves no file: it needs `--spider` or an output option such as `-qO-`.
  private static func readsWithWget(_ arguments: ArraySlice<String>) -> Bool {
    let allowed = ["-q", "-S", "-O-", "-qO-", "-qSO-", "-T", "--spider", "-qO/dev/null"]
    let options = arguments.filter { $0.hasPrefix("-") }
    return options.allSatisfy(allowed.contains)
      && options.contains { $0.hasSuffix("O-") || $0 == "--spider" || $0 == "-qO/dev/null" }
  }

  /// Whether redis-cli only queries, as in `CONFIG GET dir`.
  private static func readsRedis(_ arguments: ArraySlice<String>) -> Bool {
    let words = arguments.filter { !$0.hasPrefix("-") }.map { $0.lowercased() }
    guard let verb = words.first else { return false }
    if verb == "config" { return words.dropFirst().first == "get" }
    return ["info", "ping", "dbsize", "time", "role", "lastsave"].contains(verb)
  }

  /// Whether the arguments are `-l`, or one query: `select count(*) from pg_stat_activity`.
  private static func readsSQL(_ arguments: ArraySlice<String>) -> Bool {
    guard let index = arguments.firstIndex(where: { $0 == "-c" || $0 == "-e" }) else {
      return arguments.last == "-l"
    }
    guard index == arguments.endIndex - 2, let statement = arguments.last?.lowercased(),
      !statement.contains(";"), !statement.contains(" into ")
    else { return false }
    return ["select ", "show ", "explain select "].contains { statement.hasPrefix($0) }
      && !["pg_terminate", "pg_cancel", "set_config", "pg_reload", "lo_", "nextval"]
        .contains { statement.contains($0) }
  }
}
