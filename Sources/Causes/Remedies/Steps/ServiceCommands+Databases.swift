import StackModel
import BuiltInPatterns
import Diagnosis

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
      guard let environment = service.environment else {
        let database = isAdministrative ? "postgres" : "\"${POSTGRES_DB:-postgres}\""
        return exec([
          "sh", "-c", "psql -U \"${POSTGRES_USER:-postgres}\" -d \(database) \"$@\"", "sh",
        ])
      }
      let user = environment["POSTGRES_USER"] ?? "postgres"
      let database = isAdministrative ? "postgres" : environment["POSTGRES_DB"] ?? user
      return exec(["psql", "-U", user, "-d", database])
    case "mariadb":
      let isMariaDB = service.image.map {
        ImageCatalog.builtIn.has("mariadb", in: $0, atLeast: .similar)
      }
      let program = isMariaDB == false ? "mysql" : "mariadb"
      let password = "$(printenv MARIADB_ROOT_PASSWORD MYSQL_ROOT_PASSWORD | head -1)"
      return exec(["sh", "-c", "\(program) -uroot -p\"\(password)\" \"$@\"", "sh"])
    default: return nil
    }
  }

  var redis: String? {
    guard let password = redisPassword else { return exec(["redis-cli"]) }
    let verb = service.isComposed ? "exec -T" : "exec"
    return exec(["redis-cli"])?.replacing(
      verb + " ", with: "\(verb) -e REDISCLI_AUTH\(password) ", maxReplacements: 1)
  }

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
