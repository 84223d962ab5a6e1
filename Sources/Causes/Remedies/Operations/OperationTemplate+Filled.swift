import StackModel
import Diagnosis

extension OperationTemplate {
  /// The operations on the service with a role; throws for a name that is not known.
  func operations(on role: String?, _ scope: StepScope) throws(UnknownName) -> [ContainerOperation]
  {
    guard let service = scope.service(as: role), hasValidArguments else {
      throw UnknownName(name: role ?? "service")
    }
    var words: [String] = []
    for argument in arguments { words.append(try Self.word(argument, scope)) }
    let actions: [ContainerOperation.Action] =
      switch name {
      case .recreate: [.recreate(.named)]
      case .forceRecreate: [.recreate(.named, isForced: true)]
      case .rebuild: [.recreate(.built)]
      case .pull: [.recreate(.newest)]
      case .create: [.create]
      case .start: [.start]
      case .restart: [.restart]
      case .stop: [.stop]
      case .unpause: [.unpause]
      case .run: [.run(words)]
      case .changeOwner: [.changeOwner(words[0], path: words[1])]
      case .changeMode: [.changeMode(words[0], path: words[1])]
      case .makeWritable: ClosedMounts(of: service, scope).actions
      case .copyOut: [.copyOut(path: words[0], archive: "\(service.service)-data.tar")]
      }
    guard !actions.isEmpty else { throw UnknownName(name: "closed-mounts") }
    return actions.map { scope.stack.operation($0, on: service) }
  }

  private static func word(_ argument: String, _ scope: StepScope) throws(UnknownName) -> String {
    let parts = StepText(argument).parts
    guard parts.count == 1, case .name(let name) = parts[0] else { return argument }
    guard case .words(let words) = scope[name], let word = words.first, ShellWord.isSafe(word)
    else { throw UnknownName(name: name) }
    return word
  }
}

extension StepScope {
  /// The `logtriage cluster` commands that recreate nodes, or work on their volumes.
  private static let volumeCommands: Set<String> = [
    "set-aside", "start", "restart", "save", "copy-raft", "repair-shards", "repair-disk",
    "restore-names", "writable", "rebuild-index",
  ]

  /// What a placeholder of a `command` does to containers; the text around it is never read.
  func operations(ofPlaceholder name: String) -> [ContainerOperation] {
    func each(_ actions: ContainerOperation.Action..., where isMeant: (DeployedService) -> Bool)
      -> [ContainerOperation]
    {
      stack.services.filter(isMeant).flatMap { service in
        actions.map { stack.operation($0, on: service) }
      }
    }
    // Any verb may follow `{compose}`.
    if name == "compose" { return each(.update, .stop, where: \.isComposed) }
    if name == "up-all" || name == "cluster:up" { return each(.update, where: \.isComposed) }
    if name.hasPrefix("cluster:") {
      let verb = String(name.dropFirst("cluster:".count))
      let nodes = values.names["weaviate.services"] ?? []
      let isNode: (DeployedService) -> Bool = { nodes.contains($0.service) }
      if name == ClusterVerb.guardedUpName {
        let guarded = values.clusterCalls[name] == nil ? [] : each(.useVolumes, where: isNode)
        return guarded + each(.update, where: \.isComposed)
      }
      if verb == "verify" { return each(.verify, where: isNode) }
      return Self.volumeCommands.contains(verb) ? each(.useVolumes, .update, where: isNode) : []
    }
    let parts = name.split(separator: ".", maxSplits: 1).map(String.init)
    let usesVolumes = ["run:sh", "run:tar", "root:sh", "root:tar"].contains(parts.last)
    guard let action = usesVolumes ? .useVolumes : ServiceCommands.actions[parts.last ?? ""],
      let service = service(as: parts.count == 2 ? parts[0] : nil)
    else { return [] }
    return [stack.operation(action, on: service)]
  }
}
