import Basics
import ComposeFile
import Diagnosis
import Docker
import FileMismatches
import Findings
import StackModel

/// All that one attempt changes: whose settings differ, and which containers stop or start.
///
/// `--yes` covers the value at fault, in containers that fail. Anything more is a question.
struct Reach {
  private typealias Concern = RemedyEffect.Concern

  private let remedy: Remedy
  private let evidence: RemedyEvidence
  private let edit: EditReach
  /// The services whose containers are stopped, started or replaced.
  private var operated: Set<String> = []

  init(of remedy: Remedy, in text: ProjectText, _ evidence: RemedyEvidence) {
    self.remedy = remedy
    self.evidence = evidence
    edit = EditReach(Dictionary(remedy.files.map { ($0.source, $0.after) }) { $1 }, in: text)
    for operation in remedy.operations {
      let service = operation.service
      if operation.endsProcess || operation.action == .unpause { operated.insert(service.service) }
      if operation.action == .restart { operated.formUnion(service.sharers) }
      operated.formUnion(operation.startedIfDown.filter { !evidence.isUp($0) })
    }
  }

  private var services: Set<String> { operated.union(edit.changes.keys) }

  /// What differs beyond the fault, each as a question that names it.
  var concerns: [RemedyEffect.Concern] {
    let sentences = edit.otherReaders + remedy.operations.compactMap(unloadedFiles)
    return services.sorted().compactMap(concern) + sentences.map { Concern($0) }
      + cutOffProxies.map { Concern(note: $0) }
  }

  private func concern(about name: String) -> Concern? {
    let standing = evidence.standing(of: name)
    guard !standing.mayChange, standing != .working || !failsSilently(name) else { return nil }
    let hasExited = FileMismatch.Kind(rawValue: remedy.cause)?.isOwnExit == true
    if hasExited, standing == .stopped, operated == [name] { return nil }
    let subject = "\(name) \(standing.rawValue)"
    guard operated.contains(name) else {
      let what = edit.changes[name, default: []].listed(max: 3)
      return Concern("\(subject), and the edit changes \(what) for it too.")
    }
    let concernsCluster =
      evidence.clusterNodes.contains(name) && evidence.clusterNodes.contains(where: evidence.isUp)
    if standing.isIdle {
      let text = "\(subject); this starts it."
      if concernsCluster { return Concern(text, kind: .interruptsCluster) }
      // A job that nobody has started may change data, and `OperationTable` knows only repeated ones.
      return standing == .stopped ? Concern(note: text) : Concern(text)
    }
    // `OperationTable` names what a cluster and a store lose.
    guard !concernsCluster, !evidence.model.holdsState(name) else { return nil }
    return Concern("\(subject); this interrupts its requests and jobs in progress.")
  }

  /// Whether a check or its clients show the failure of the one service that the repair is for.
  private func failsSilently(_ name: String) -> Bool {
    let targets = edit.changes.isEmpty ? operated : Set(edit.changes.keys)
    return name == remedy.incident || targets == [name] && evidence.servesNobody(name)
  }

  /// The mounted files that were saved after the start of a program that reads them again.
  private func unloadedFiles(_ operation: ContainerOperation) -> String? {
    let name = operation.service.service
    // The engine loads the files at each try of a container that keeps crashing.
    let states = evidence.containers(of: name).map(\.state)
      .filter { !$0.isRestarting && $0.error.isEmpty }
    guard operation.starts || operation.reloads, let start = states.compactMap(\.started).min()
    else { return nil }
    // The program has loaded a change that its error names.
    let edited = remedy.takenBack + remedy.edits.map { "\($0.file):\($0.line)" }
    let repaired = remedy.effect.isNamedByError ? edited : []
    let newer = evidence.mountedFiles[name, default: []].filter { path, saved in
      saved > start && (operation.starts || ConfigurationFile.matches(path))
        && evidence.userChanges.places[path]?.isSubset(of: repaired) != true
    }
    return newer.isEmpty ? nil : Concern(loading: newer.map(\.path), into: name).text
  }

  /// The proxies that keep the address of a restarted server, and that no step can reload.
  private var cutOffProxies: [String] {
    evidence.proxies("haproxy", of: operated.filter(evidence.isUp)).filter { proxy in
      let files = proxy.written.map(evidence.model.mountedFiles) ?? []
      return !files.contains { $0.bytes.contains(Array("resolvers".utf8)) }
    }.map { "\($0.service) needs a restart if its server gets another address." }
  }
}

extension RemedyEvidence {
  /// The running proxies of one product in front of some other services.
  func proxies(_ product: String, of servers: Set<String>) -> [DeployedService] {
    stack.services.filter { proxy in
      proxy.product == product && !servers.contains(proxy.service) && isUp(proxy.service)
        && !model.dependencies(of: proxy.service).isDisjoint(with: servers)
    }
  }
}
