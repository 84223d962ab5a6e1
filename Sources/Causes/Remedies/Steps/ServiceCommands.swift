import Docker
import StackModel
import Diagnosis

/// Builds the commands for one service.
///
/// With a compose file or its labels they use `docker compose`, else the container's name. A log's
/// name is no container name, so a log alone gives no command.
struct ServiceCommands {
  let stack: Deployment
  let service: DeployedService

  /// The placeholders that stand for one operation.
  static let actions: [String: ContainerOperation.Action] = [
    "up": .recreate(.named), "recreate": .recreate(.named, isForced: true),
    "rebuild": .recreate(.built), "start": .start, "restart": .restart, "stop": .stop,
  ]

  /// The shell text for a placeholder; nil for an unknown one.
  subscript(name: String) -> ShellPiece? { text(name).map(ShellPiece.command) }

  private func text(_ name: String) -> String? {
    if name.hasPrefix("run:") { return run(String(name.dropFirst("run:".count)), []) }
    if name.hasPrefix("root:") {
      return run(String(name.dropFirst("root:".count)), ["--user", "root"])
    }
    if let action = Self.actions[name] { return command(action) }
    switch name {
    case "exec": return exec([])
    case "logs": return verb("logs", "--tail", "50")
    case "all-logs": return verb("logs")
    case "create": return command(.create)
    case "up-all": return upAll([])
    case "start-all": return upAll(["--no-recreate"])
    case "container": return container
    case "image": return image
    case "listeners": return listeners
    case "sql": return sql(isAdministrative: false)
    case "admin-sql": return sql(isAdministrative: true)
    case "redis-cli": return redis
    default: return nil
    }
  }

  // MARK: The container

  /// podman-compose prints its calls, with all variables, and hides their exit status.
  private var usesCompose: Bool {
    service.isComposed && (service.container == nil || stack.site.deployer != .podmanCompose)
  }

  /// The container's name, or a substitution that prints its id if only the compose file is known.
  var container: String? {
    if service.container == nil, service.isComposed {
      return compose(["ps", "--all", "--quiet", service.service])
        .map { "\"$(\($0))\"" }
    }
    return service.container.flatMap(ShellWord.quoted)
  }

  private var image: String? {
    if let image = service.image { return ShellWord.quoted(image) }
    return container.map { "\"$(docker inspect --format '{{.Config.Image}}' \($0))\"" }
  }

  /// Lists the listening sockets from the host, since few images have `ss`.
  private var listeners: String? {
    container.map {
      "sudo nsenter --target \"$(docker inspect --format '{{.State.Pid}}' \($0))\" --net ss -ltn"
    }
  }

  private func verb(_ verb: String, _ options: String...) -> String? {
    if usesCompose { return compose([verb] + options + [service.service]) }
    return service.container.flatMap { command(["docker", verb] + options + [$0]) }
  }

  /// An `exec` command with these arguments.
  ///
  /// `variable` is shell text for `NAME=value`, which the program gets in its environment.
  func exec(_ words: [String], variable: String? = nil) -> String? {
    guard let start = usesCompose ? compose(["exec", "-T"]) : "docker exec -i",
      let name = usesCompose ? service.service : service.container,
      let rest = command([name] + words)
    else { return nil }
    return [start, variable.map { "-e " + $0 }, rest].compactMap { $0 }.joined(separator: " ")
  }

  /// A program in a new container with the same volumes: it works while the service does not.
  private func run(_ program: String, _ user: [String]) -> String? {
    if usesCompose {
      return compose(service.composeRun + user + ["--entrypoint", program, service.service])
    }
    guard let container, let program = ShellWord.quoted(program), let image else { return nil }
    // A check of a configuration resolves the names of its peers.
    let network = service.inspection?.networks.first.flatMap { ShellWord.quoted($0.name) }
    let start =
      ["docker", "run", "--rm", "-i"] + user + (network.map { ["--network", $0] } ?? []) + [
        "--volumes-from", container,
      ]
    return (start + ["--entrypoint", program, image]).joined(separator: " ")
  }

  private func command(_ action: ContainerOperation.Action) -> String? {
    ContainerOperation.command(of: [stack.operation(action, on: service)])
  }

  private func upAll(_ options: [String]) -> String? {
    guard stack.isComposed, !stack.compose.isEmpty else { return nil }
    let invocation = stack.invocation(of: nil)
    let keeping = invocation.pullOptions("missing") + invocation.scaleOptions()
    return ShellWord.line(stack.compose + ["up", "-d"] + options + keeping)
  }

  // MARK: Words

  /// `docker compose` with the options of the service's container, and more arguments.
  private func compose(_ words: [String]) -> String? {
    let prefix = stack.compose(for: service)
    guard !prefix.isEmpty, let start = ShellWord.line(prefix), let rest = command(words) else {
      return nil
    }
    return start + " " + rest
  }

  /// Quotes and joins arguments; nil if one from the input is unsafe.
  private func command(_ words: [String]) -> String? {
    let quoted = words.compactMap { Self.options.contains($0) ? $0 : ShellWord.quoted($0) }
    return quoted.count == words.count ? quoted.joined(separator: " ") : nil
  }

  /// Options that this type writes itself, and that may therefore begin with a hyphen.
  private static let options: Set<String> = [
    "-d", "-c", "-i", "-T", "-U", "--rm", "--no-deps", "--entrypoint", "--tail", "--all",
    "--quiet", "--user", "--pull",
  ]
}
