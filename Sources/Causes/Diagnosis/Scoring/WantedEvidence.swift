import StackModel
import Docker
import Findings
import Health

/// Suggests the most useful missing input when no cause explains the evidence.
struct WantedEvidence {
  let base: EvidenceBase

  /// A command that reads only, with what it would show; nil when every kind of input is there.
  var check: NextCheck? {
    if base.inputs == ["compose"], base.findings.all.contains(where: { $0.severity == .error }),
      let file = base.stack.composeFile.flatMap(ShellWord.quoted)
    {
      return check(
        "logtriage compose check \(file)", "this command lists each error with its location and fix"
      )
    }
    if !base.inputs.contains("logs") {
      return logCommand.map { command in
        check(command, "no log was given; the logs say why a container failed")
      }
    }
    if !base.inputs.contains("inspect") {
      return check(
        "docker inspect $(docker compose ps -aq)",
        "logs do not show exit codes, memory kills, health checks or mounts")
    }
    if base.products["weaviate"] != nil, !base.inputs.contains("api") {
      let node = base.values.names["weaviate.endpoints"]?.first.flatMap(ShellWord.quoted)
      let curl = "curl -s \(node ?? "localhost:8080")/v1"
      return check(
        "\(curl)/cluster/statistics; \(curl)/nodes?output=verbose",
        "logs do not show how each node sees the cluster")
    }
    // Without files, the containers themselves have shown their settings.
    if !base.inputs.contains("compose"), site.usesCompose, site.hasFiles {
      return check(
        "docker compose config", "settings that contradict each other show in the compose file only"
      )
    }
    // Events do not explain the errors of a service that runs.
    let isRootUp =
      base.health.incidents.first.flatMap { base.health.services[$0.root] }?.isDown == false
    if !base.inputs.contains("events"), !isRootUp, !hasExitedByItself {
      return check(
        "docker events --since 24h --until 0s --format '{{json .}}'",
        "who stopped, killed or disconnected a container, and when, is in the events only")
    }
    return nil
  }

  private var site: Site { base.stack.site }

  private var root: DeployedService? {
    base.health.incidents.first.flatMap { incident in base.stack[incident.root] }
  }

  /// Whether the failing container has ended with an error status that no signal gives.
  private var hasExitedByItself: Bool {
    root?.inspection.map { container in (1...128).contains(container.state.exitCode) } ?? false
  }

  private var logCommand: String? {
    guard !site.usesCompose else { return "docker compose logs -t --tail 10000" }
    let container = (root ?? base.stack.services.first)?.container.flatMap(ShellWord.quoted)
    return container.map { name in "docker logs -t --tail 10000 \(name)" }
  }

  private func check(_ command: String, _ why: String) -> NextCheck {
    NextCheck(command: command, separates: [], why: why)
  }
}
