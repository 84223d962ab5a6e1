/// The command-line syntax by which a known program takes a password.
struct ProgramArguments: Sendable {
  /// Options whose next word is the secret: `redis-cli -a redpass`.
  var options: [String] = []
  /// Options with the secret attached: `mysqladmin ping -uroot -psecretroot`.
  var prefixes: [String] = []
  /// Options that take a user and a password, joined by `separator`: `curl -u admin:adminpw`.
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

  static var names: [String] { table.flatMap { $0.names.split(separator: " ") }.map(String.init) }

  private struct Entry {
    var name: [UInt8]
    var arguments: ProgramArguments
  }

  /// The table indexed by first letter, because every word of a log may be a program's name.
  private static let all: [Int: [Entry]] = {
    let entries = table.flatMap { names, arguments in
      names.split(separator: " ").map { Entry(name: Array($0.utf8), arguments: arguments) }
    }
    return Dictionary(grouping: entries) { Int($0.name[0] & 31) }
  }()

  /// The names of programs, separated by blanks, with their syntax.
  private static let table: [(names: String, arguments: ProgramArguments)] = [
    ("mysql mysqladmin mysqldump mysqlcheck mysqlimport mysqlshow", Self(prefixes: ["-p"])),
    ("mariadb mariadb-admin mariadb-dump mariadb-check", Self(prefixes: ["-p"])),
    ("mongo mongosh mongodump mongorestore mongoexport mongoimport", Self(options: ["-p"])),
    ("cqlsh cypher-shell clickhouse-client elasticsearch-users", Self(options: ["-p"])),
    ("sqlcmd bcp mosquitto_pub mosquitto_sub ipmitool zip unzip", Self(options: ["-P"])),
    ("ldapsearch ldapadd ldapmodify ldapwhoami ldapdelete ldappasswd", Self(options: ["-w"])),
    ("docker podman nerdctl helm skopeo crane oras az oc cf", Self(options: ["-p"], verb: "login")),
    ("keytool jarsigner", Self(options: ["-storepass", "-keypass", "-srcstorepass"])),
    ("sshpass", Self(options: ["-p"], prefixes: ["-p"])),
    ("redis-cli valkey-cli keydb-cli redis-benchmark", Self(options: ["-a"])),
    ("sentinel", Self(positionals: [("auth-pass", 2)])),
    ("rabbitmqadmin", Self(options: ["-p"])),
    ("influx", Self(options: ["-password"])),
    ("ssh-keygen", Self(options: ["-N", "-P"])),
    ("curl", Self(pairs: ["-u", "--user", "-U", "--proxy-user"])),
    ("etcdctl", Self(pairs: ["--user"])),
    ("smbclient", Self(pairs: ["-U"], separator: UInt8(ascii: "%"))),
    (
      "rabbitmqctl",
      Self(positionals: [("add_user", 2), ("change_password", 2), ("authenticate_user", 2)])
    ),
    ("mc", Self(positionals: [("set", 4), ("add", 4)])),
    ("vault", Self(positionals: [("login", 1), ("unseal", 1)])),
    ("neo4j-admin", Self(positionals: [("set-initial-password", 1)])),
    ("mosquitto_passwd", Self(positionals: [("-b", 3)])),
    ("htpasswd", Self(positionals: [("-b", 3), ("-bc", 3), ("-cb", 3), ("-nb", 2), ("-nbB", 2)])),
  ]
}
