import ComposeFile

extension ComposeService {
  private static let taskWords: Set<String> = [
    "migrate", "migration", "migrations", "db:migrate", "seed", "db:seed", "createsuperuser",
    "initdb", "collectstatic", "createbuckets", "pg_dump", "mysqldump", "alembic", "flyway",
    "liquibase",
  ]

  /// Whether the command is a one-off task and starts no server: `python manage.py migrate`.
  package var looksOneShot: Bool {
    let all = (command?.value ?? []).flatMap {
      $0.split(whereSeparator: { " ;&".contains($0) }).map(String.init)
    }
    guard let first = all.first else { return false }
    if ["true", "echo", "date", "ls"].contains(first) { return true }
    let serverWords: Set<String> = [
      "serve", "server", "runserver", "start", "gunicorn", "uvicorn", "exec", "daemon", "worker",
      "run", "start:prod",
    ]
    return all.contains(where: Self.taskWords.contains) && serverWords.isDisjoint(with: all)
  }

  /// Whether the container only offers a shell or idles: `sleep infinity`.
  package var isPlainShell: Bool {
    let words = commandWords
    guard let first = words.first?.split(separator: "/").last else { return false }
    if ["sleep", "tail"].contains(first) { return true }
    return ["sh", "bash", "ash", "zsh"].contains(first)
      && words.dropFirst().allSatisfy { ["-l", "-i", "-li", "-il", "--login"].contains($0) }
  }

  private static let waitCommands = [
    "wait-for", "wait_for", "waitfor", "dockerize", "wait4x", "wait-on", "pg_isready", "nc -z",
    "mysqladmin ping", "/dev/tcp/", "until ",
  ]

  /// Whether the program waits for its peers: `./wait-for-it.sh db:5432 -- serve`.
  package var waitsItself: Bool {
    let text = commandWords.joined(separator: " ")
    return Self.waitCommands.contains { text.contains($0) }
      || environment.contains { variable in
        let name = variable.name.uppercased()
        return name.hasPrefix("WAIT_") || name.contains("WAIT_FOR") || name.contains("WAIT_HOSTS")
      }
  }
}
