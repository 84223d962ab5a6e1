import StackModel
import BuiltInPatterns

/// Commands that run a database's client as its superuser.
///
/// Names and passwords are read from the container, so that none appears in a report.
extension ServiceCommands {
  /// `psql`, `mysql` or `mariadb`: options and statements can follow.
  ///
  /// An administrative session uses the database `postgres`, which exists whatever POSTGRES_DB says.
  func sql(isAdministrative: Bool) -> String? {
    switch service.product {
    case "postgres":
      guard let environment = service.environment, environment["POSTGRES_USER_FILE"] == nil else {
        let user = "${POSTGRES_USER:-$(cat \"${POSTGRES_USER_FILE:-/dev/null}\")}"
        let database = isAdministrative ? "postgres" : "\"${POSTGRES_DB:-${u:-postgres}}\""
        let script = "u=\(user); psql -U \"${u:-postgres}\" -d \(database) \"$@\""
        return exec(["sh", "-c", script, "sh"])
      }
      let user = environment["POSTGRES_USER"] ?? "postgres"
      let database = isAdministrative ? "postgres" : environment["POSTGRES_DB"] ?? user
      return exec(["psql", "-U", user, "-d", database])
    case "mariadb":
      let isMariaDB = service.image.map {
        ImageCatalog.builtIn.has("mariadb", in: $0, atLeast: .similar)
      }
      let program = isMariaDB == false ? "mysql" : "mariadb"
      // With an empty password, `-p` would ask for one.
      let variables = ["MARIADB_ROOT_PASSWORD", "MYSQL_ROOT_PASSWORD"]
      let file = variables.map { $0 + "_FILE" }.first { service.environment?[$0] != nil }
      let reading = file.map { "cat \"$\($0)\"" } ?? "printenv \(variables.joined(separator: " "))"
      return exec(["sh", "-c", "MYSQL_PWD=$(\(reading) | head -1) \(program) -uroot \"$@\"", "sh"])
    default: return nil
    }
  }

  var redis: String? { exec(["redis-cli"], variable: redisPassword.map { "REDISCLI_AUTH" + $0 }) }

  /// Shell text for `=PASSWORD`; it gives nothing if the server's file has no password.
  private var redisPassword: String? {
    if service.command.contains("--requirepass"), let container {
      let arguments =
        "docker inspect --format '{{range .Config.Cmd}}{{println .}}{{end}}' \(container)"
      return "=\"$(\(arguments) | grep -A 1 '^--requirepass$' | tail -1)\""
    }
    let file = service.command.first { $0.hasPrefix("/") && $0.hasSuffix(".conf") }
    return file.flatMap { exec(["grep", "^requirepass.", $0]) }.map {
      "\"$(\($0) | tail -1 | grep -o ' [^ ]*$' | tr ' ' = | tr -d '\\42\\47\\r')\""
    }
  }
}
