import StackModel
import Basics
package import Diagnosis

/// Operations as arguments of `docker`, and as shell text.
extension ContainerOperation {
  /// One call of `docker`; calls with the same `words` can name their targets together.
  private struct Call {
    var words: [String]
    /// Services or paths.
    var targets: [String] = []
  }

  /// The calls of `docker` that carry out some operations; nil if one needs a shell or lacks a name.
  package static func calls(of operations: [ContainerOperation], isAbsolute: Bool = false)
    -> [[String]]?
  {
    var calls: [Call] = []
    for operation in operations {
      if case .moveData(let move) = operation.action {
        guard let options = operation.invocation?.options(isAbsolute: isAbsolute),
          let own = move.calls(for: operation.service, compose: ["compose"] + options)
        else { return nil }
        calls += own.map { words in Call(words: words) }
        continue
      }
      guard let call = operation.call(isAbsolute: isAbsolute) else { return nil }
      calls += operation.removal(isAbsolute: isAbsolute)
      if let last = calls.indices.last, calls[last].words == call.words {
        calls[last].targets = (calls[last].targets + call.targets).distinct()
      } else {
        calls.append(call)
      }
    }
    return calls.map { $0.words + $0.targets }
  }

  /// The shell text for some operations, run in the project folder; nil if one lacks a name.
  package static func command(of operations: [ContainerOperation]) -> String? {
    func text(_ operations: [ContainerOperation]) -> [String?]? {
      calls(of: operations)?.map { line(of: $0, client: operations.first?.client ?? "docker") }
    }
    let lines: [String?] =
      text(operations) ?? operations.flatMap { $0.script.map { [$0] } ?? text([$0]) ?? [nil] }
    let known = lines.compactMap { $0 }
    return known.isEmpty || known.count < lines.count ? nil : known.joined(separator: "\n")
  }

  /// One call as shell text; nil if a word is unsafe.
  package static func line(of call: [String], client: String) -> String? {
    ShellWord.line((call.first == "podman-compose" ? [] : [client]) + call)
  }

  /// The calls that end one replica, and those that bring it or its successor up.
  package func calls(renewing replica: String, isAbsolute: Bool = false)
    -> (stop: [[String]], start: [[String]])?
  {
    guard ShellWord.isSafe(replica) else { return nil }
    guard case .recreate(let image, _) = action else {
      return ([["stop", replica]], [["start", replica]])
    }
    var unforced = self
    unforced.action = .recreate(image)
    guard let up = unforced.call(isAbsolute: isAbsolute) else { return nil }
    return ([["stop", replica]], [["rm", replica], up.words + ["--no-recreate"] + up.targets])
  }

  /// The calls that remove the old container for podman-compose, after a build if one is wanted.
  ///
  /// Its `up` keeps a changed container, and `--force-recreate` replaces the dependencies too.
  private func removal(isAbsolute: Bool) -> [Call] {
    guard case .recreate(let image, _) = action, let invocation, invocation.program == .podman,
      let options = invocation.options(isAbsolute: isAbsolute),
      let container = service.container, ShellWord.isSafe(container)
    else { return [] }
    let build = Call(words: [invocation.verb] + options + ["build"], targets: [service.service])
    return (image == .built ? [build] : [])
      + [Call(words: ["rm", "--force", "--ignore"], targets: [container])]
  }

  private func call(isAbsolute: Bool) -> Call? {
    // podman-compose ends with status 0 when Podman fails, so it only creates containers.
    let isDirect =
      invocation?.program == .podman && service.container != nil && !recreates && action != .create
    let invocation = isDirect ? nil : self.invocation
    let name = invocation == nil ? service.container : service.service
    let prefix =
      invocation.map { own in own.options(isAbsolute: isAbsolute).map { [own.verb] + $0 } } ?? []
    guard let name, ShellWord.isSafe(name), let prefix else { return nil }
    switch action {
    case .recreate(let image, let isForced):
      guard let invocation else { return nil }
      let options =
        (isForced && invocation.program != .podman ? ["--force-recreate"] : [])
        + invocation.options(for: image, of: service)
      let words =
        prefix + ["up", "-d", "--no-deps"] + options + invocation.scaleOptions(of: [name])
      // Compose adds a provider's variables only if the command names the provider too.
      return Call(words: words, targets: [name] + service.providers.filter(ShellWord.isSafe))
    case .start where service.finishedJobs.isEmpty || isDirect:
      return Call(words: prefix + ["start"], targets: [name])
    case .create, .start:
      guard let invocation else { return nil }
      // Compose scales the dependencies too, whatever it is told about recreating.
      let needed = service.dependencies.subtracting(service.finishedJobs)
      let words =
        prefix + ["up", "-d", "--no-recreate"]
        + invocation.pullOptions("missing", for: needed.union([name]))
        + invocation.scaleOptions(of: needed.union([name]))
      guard !service.finishedJobs.isEmpty else { return Call(words: words, targets: [name]) }
      // It would also run a finished migration or seed again.
      return Call(
        words: words + ["--no-deps"], targets: [name] + needed.sorted().filter(ShellWord.isSafe))
    case .keepCopy(let path, let target):
      guard let container = service.container, ShellWord.isSafe(container) else { return nil }
      return Call(
        words: path.map { ["cp", "\(container):\($0)", target] } ?? [
          "export", "-o", target, container,
        ])
    case .restart:
      guard let invocation, invocation.program != .podman else {
        return Call(words: prefix + ["restart"], targets: [name])
      }
      // Compose would also restart each dependent with `restart: true`, even a finished job.
      let sharers = service.sharers.filter(ShellWord.isSafe)
      return Call(words: prefix + ["restart", "--no-deps"], targets: [name] + sharers)
    case .build: return invocation == nil ? nil : Call(words: prefix + ["build"], targets: [name])
    case .stop: return Call(words: prefix + ["stop"], targets: [name])
    case .unpause: return Call(words: prefix + ["unpause"], targets: [name])
    case .changeOwner(let owner, let path): return asRoot("chown", owner, path, prefix)
    case .changeMode(let mode, let path): return asRoot("chmod", mode, path, prefix)
    case .run(let arguments):
      return Call(words: prefix + ["exec", invocation == nil ? "-i" : "-T", name] + arguments)
    case .copyOut, .moveVolume, .moveData, .update, .useVolumes, .verify: return nil
    }
  }

  /// A recursive change by a new container with the same volumes, which works while the service
  /// does not.
  private func asRoot(_ program: String, _ value: String, _ path: String, _ compose: [String])
    -> Call?
  {
    guard ShellWord.isSafe(value), ShellWord.isSafe(path) else { return nil }
    // `compose run` would not get the anonymous volumes, and would ask for a fixed address.
    if let container = service.container, let image = service.runningImage {
      guard ShellWord.isSafe(container), ShellWord.isSafe(image) else { return nil }
      let start = ["run", "--rm", "--pull", "never", "--network", "none", "--user", "0"]
      return Call(
        words: start + ["--volumes-from", container, "--entrypoint", program, image, "-R", value],
        targets: [path])
    }
    guard invocation != nil else { return nil }
    let start = compose + service.composeRun + ["--user", "root", "--entrypoint", program]
    return Call(words: start + [service.service, "-R", value], targets: [path])
  }

  /// The shell text of an operation that takes several commands.
  private var script: String? {
    let compose = invocation?.options().flatMap { ShellWord.line(["docker", "compose"] + $0) }
    guard let name = ShellWord.quoted(service.service) else { return nil }
    switch action {
    case .copyOut(let path, let archive):
      let container =
        service.container.flatMap(ShellWord.quoted)
        ?? compose.map { "\"$(\($0) ps --all --quiet \(name))\"" }
      guard let container, let from = ShellWord.quoted(path + "/."),
        let file = ShellWord.quoted(archive)
      else { return nil }
      let read = "docker cp \(container):\(from) -"
      // `set -e` ends a script only at the last command of a line, so a failure is repeated there.
      return """
        [ ! -s \(file) ] || mv \(file) \(file).$(date +%s)
        \(read) > \(file) && \(read) | cmp - \(file) || false
        """
    case .moveVolume(let volume, let path):
      var recreation = self
      recreation.action = .recreate(.same)
      guard let compose, let old = ShellWord.quoted(volume + ":/old:ro"),
        let new = ShellWord.quoted(path), let run = ShellWord.line(service.composeRun),
        let up = Self.command(of: [recreation])
      else { return nil }
      // A paused container writes nothing during the copy, and keeps a tmpfs mounted.
      return """
        \(compose) pause \(name) &&
        \(compose) \(run) --user 0 -v \(old) --entrypoint sh \(name) -c 'cp -a /old/. "$1" && diff -r /old "$1"' sh \(new) </dev/null &&
        \(up) ||
        { \(compose) unpause \(name); false; }
        """
    default: return nil
    }
  }
}

extension ComposeInvocation {
  /// The options of `up` that decide on pulling and building.
  func options(for image: ContainerOperation.Image, of service: DeployedService) -> [String] {
    func pull(_ wanted: String) -> [String] { pullOptions(wanted, for: [service.service]) }
    switch image {
    case .same: return pull("never") + (service.isBuilt ? ["--no-build"] : [])
    case .named: return pull("missing")
    case .built: return pull("missing") + ["--build"]
    case .newest:
      let mayBeBuilt = service.isBuilt || service.written == nil
      return pull("always") + (mayBeBuilt ? ["--build"] : [])
    }
  }

  /// The `--pull` for some services or for all, which pulls nothing that a `pull_policy` forbids.
  ///
  /// The option overrides the policies of all services of the command.
  func pullOptions(_ wanted: String, for services: Set<String>? = nil) -> [String] {
    // In podman-compose, `--pull` takes no value.
    guard program != .podman else { return [] }
    let policies = Set(pullPolicies.filter { services?.contains($0.key) != false }.values)
    guard !policies.isDisjoint(with: ["never", "build"]) else { return ["--pull", wanted] }
    // Without the option each service follows its own policy, unless that renews an image unasked.
    let mayFollowFiles =
      policies.count > 1 && policies.isSubset(of: ["never", "missing", "if_not_present"])
    return mayFollowFiles ? [] : ["--pull", "never"]
  }

  /// The options of `up` that keep the number of containers, of some services or of all.
  ///
  /// Compose refuses `--scale` for a service that the command does not start.
  func scaleOptions(of services: Set<String>? = nil) -> [String] {
    scale.filter { services?.contains($0.key) != false && ShellWord.isSafe($0.key) }
      .sorted { $0.key < $1.key }.flatMap { ["--scale", "\($0.key)=\($0.value)"] }
  }
}

extension DeployedService {
  /// `run` with the options for a passing container of this service alone.
  var composeRun: [String] {
    // Older releases of compose lack `run --pull`, so it is given only where it is needed.
    ["run", "--rm", "--no-deps", "-T"] + (pullPolicy == nil ? [] : ["--pull", "never"])
  }
}
