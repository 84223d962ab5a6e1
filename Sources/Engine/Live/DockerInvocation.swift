import Basics

/// A read-only command for a container engine.
///
/// Arguments are passed one by one, never through a shell.
package enum DockerInvocation: Hashable, Sendable {
  /// The engine's version, which also shows that it responds.
  case version
  /// The engine's settings: storage, cgroups, drivers.
  case info
  /// The containers, one JSON object a line.
  case list(ContainerChoice)
  /// Everything about containers, by id.
  case inspect([String])
  /// A container's log from a time on; nil for its start or its last lines.
  case logs(String, since: String?, until: String? = nil, tail: Int?, isFollowed: Bool)
  /// Events of containers as they happen, or those of a span.
  case events(ContainerChoice, since: String?, until: String?)
  /// The CPU and memory usage of running containers, one JSON object a line.
  case load([String])
  /// The processes of a running container, without their arguments.
  case processes(String)
  /// A path of a container as a tar archive; it need not run or have a shell.
  case archive(String, path: String)
  /// A read-only program inside a container, used only with `--exec`.
  case exec(String, ExecProbe)

  /// The arguments after `docker`; nil if a name is invalid.
  package var arguments: [String]? {
    switch self {
    case .version: return ["version", "--format", "{{.Server.Version}}"]
    case .info: return ["info", "--format", "{{json .}}"]
    case .list(let choice):
      guard let filters = choice.filters else { return nil }
      // The template uses `.Size`, for which the engine would measure every container's files.
      return ["ps", "--all", "--no-trunc", "--size=false", "--format", "{{json .}}"] + filters
    case .inspect(let ids):
      guard !ids.isEmpty, ids.allSatisfy(Self.isName) else { return nil }
      return ["inspect", "--type", "container"] + ids
    case .load(let ids):
      guard !ids.isEmpty, ids.allSatisfy(Self.isName) else { return nil }
      return ["stats", "--no-stream", "--no-trunc", "--format", "{{json .}}"] + ids
    case .processes(let id):
      return Self.isName(id) ? ["top", id, "-o", "pid,ppid,stat,comm"] : nil
    case .archive(let id, let path):
      guard Self.isName(id), path.hasPrefix("/"), !path.utf8.contains(0) else { return nil }
      return ["cp", "\(id):\(path)", "-"]
    case .exec(let id, let probe):
      return Self.isName(id) ? ["exec"] + probe.options + [id] + probe.arguments : nil
    case .logs(let id, let since, let until, let tail, let isFollowed):
      guard Self.isName(id), [since, until].compactMap({ $0 }).allSatisfy(Self.isTime) else {
        return nil
      }
      let period: [String] =
        (since.map { ["--since", $0] } ?? []) + (until.map { ["--until", $0] } ?? [])
      return ["logs", "--timestamps"] + (isFollowed ? ["--follow"] : [])
        + period + (tail.map { ["--tail", String($0)] } ?? [])
        + [id]
    case .events(let choice, let since, let until):
      guard let filters = choice.filters, [since, until].compactMap({ $0 }).allSatisfy(Self.isTime)
      else { return nil }
      return ["events", "--format", "{{json .}}", "--filter", "type=container"] + filters
        + (since.map { ["--since", $0] } ?? []) + (until.map { ["--until", $0] } ?? [])
    }
  }

  /// Whether standard error is part of the response, as it is for a container's log.
  var includesStandardError: Bool {
    if case .logs = self { true } else { false }
  }

  /// Whether a text is a name or id as the engine allows it (`moby/moby daemon/names/names.go`).
  static func isName(_ text: String) -> Bool { isOperand(text, symbols: "_.-", maxLength: 255) }

  /// Whether a text may be a time or a duration.
  private static func isTime(_ text: String) -> Bool {
    isOperand(text, symbols: "-+:.", maxLength: 64)
  }

  /// Whether a text has only letters, digits and some symbols, and cannot be taken for an option.
  private static func isOperand(_ text: String, symbols: String, maxLength: Int) -> Bool {
    text.utf8.first?.isAlphanumeric == true && text.utf8.count <= maxLength
      && text.utf8.allSatisfy { $0.isAlphanumeric || symbols.utf8.contains($0) }
  }
}

/// A filter on containers.
package struct ContainerChoice: Hashable, Sendable {
  /// A compose project; nil for any.
  package var project: String?
  /// Labels `KEY=VALUE` that they must have.
  package var labels: [String] = []

  package init(project: String? = nil, labels: [String] = []) {
    self.project = project
    self.labels = labels
  }

  /// The filter arguments; nil if a name is invalid.
  var filters: [String]? {
    var arguments: [String] = []
    if let project {
      guard DockerInvocation.isName(project) else { return nil }
      arguments += ["--filter", "label=com.docker.compose.project=\(project)"]
    }
    for label in labels {
      guard !label.isEmpty, label.utf8.allSatisfy({ $0 >= 0x20 && $0 != 0x7f }) else { return nil }
      arguments += ["--filter", "label=\(label)"]
    }
    return arguments
  }
}
