/// The command-line syntax by which a known program takes a password.
struct ProgramArguments: Sendable {
  /// Options whose next word is the secret.
  var options: [String] = []
  /// Options with the secret attached: `-pword`.
  var prefixes: [String] = []
  /// Options that take a user and a password, joined by `separator`.
  var pairs: [String] = []
  var separator = UInt8(ascii: ":")
  /// A required subcommand, such as `login`: `docker run -p` maps a port.
  var verb: String?
  /// Positional secrets, counted from 1 after a word and without options: `add_user NAME PASSWORD`.
  var positionals: [(after: String, number: Int)] = []

  /// The arguments of a program by its name; nil for others.
  static func of(_ name: ArraySlice<UInt8>) -> ProgramArguments? {
    guard (2...17).contains(name.count), let first = name.first else { return nil }
    return all[Int(first & 31)]?.first { name.elementsEqual($0.name) }?.arguments
  }

  private struct Entry {
    var name: [UInt8]
    var arguments: ProgramArguments
  }

  /// By the first letter, because every word of a log may be a program's name.
  private static let all: [Int: [Entry]] = {
    let attached = ProgramArguments(prefixes: ["-p"])
    let spaced = ProgramArguments(options: ["-p"])
    let capital = ProgramArguments(options: ["-P"])
    let bound = ProgramArguments(options: ["-w"])
    let login = ProgramArguments(options: ["-p"], verb: "login")
    let store = ProgramArguments(options: ["-storepass", "-keypass", "-srcstorepass"])
    let table: [(String, ProgramArguments)] =
      [
        "mysql", "mysqladmin", "mysqldump", "mysqlcheck", "mysqlimport", "mysqlshow", "mariadb",
        "mariadb-admin", "mariadb-dump", "mariadb-check",
      ].map { ($0, attached) }
      + ["mongo", "mongosh", "mongodump", "mongorestore", "mongoexport", "mongoimport", "cqlsh"].map
    {
      ($0, spaced)
    }
      + ["cypher-shell", "clickhouse-client", "elasticsearch-users"].map { ($0, spaced) }
      + ["sqlcmd", "bcp", "mosquitto_pub", "mosquitto_sub", "ipmitool", "zip", "unzip"].map {
        ($0, capital)
      }
      + ["ldapsearch", "ldapadd", "ldapmodify", "ldapwhoami", "ldapdelete", "ldappasswd"].map {
        ($0, bound)
      }
      + ["docker", "podman", "nerdctl", "helm", "skopeo", "crane", "oras", "az", "oc", "cf"].map {
        ($0, login)
      }
      + ["keytool", "jarsigner"].map { ($0, store) }
      + [
        ("sshpass", ProgramArguments(options: ["-p"], prefixes: ["-p"])),
        ("redis-cli", ProgramArguments(options: ["-a"])),
        ("valkey-cli", ProgramArguments(options: ["-a"])),
        ("keydb-cli", ProgramArguments(options: ["-a"])),
        ("redis-benchmark", ProgramArguments(options: ["-a"])),
        ("sentinel", ProgramArguments(positionals: [("auth-pass", 2)])),
        ("rabbitmqadmin", spaced),
        ("influx", ProgramArguments(options: ["-password"])),
        ("ssh-keygen", ProgramArguments(options: ["-N", "-P"])),
        ("curl", ProgramArguments(pairs: ["-u", "--user", "-U", "--proxy-user"])),
        ("etcdctl", ProgramArguments(pairs: ["--user"])),
        ("smbclient", ProgramArguments(pairs: ["-U"], separator: UInt8(ascii: "%"))),
        (
          "rabbitmqctl",
          ProgramArguments(positionals: [
            ("add_user", 2), ("change_password", 2), ("authenticate_user", 2),
          ])
        ),
        ("mc", ProgramArguments(positionals: [("set", 4), ("add", 4)])),
        ("vault", ProgramArguments(positionals: [("login", 1), ("unseal", 1)])),
        ("neo4j-admin", ProgramArguments(positionals: [("set-initial-password", 1)])),
        ("mosquitto_passwd", ProgramArguments(positionals: [("-b", 3)])),
        (
          "htpasswd",
          ProgramArguments(positionals: [
            ("-b", 3), ("-bc", 3), ("-cb", 3), ("-nb", 2), ("-nbB", 2),
          ])
        ),
      ]
    return Dictionary(
      grouping: table.map { Entry(name: Array($0.0.utf8), arguments: $0.1) }
    ) { Int($0.name[0] & 31) }
  }()
}
