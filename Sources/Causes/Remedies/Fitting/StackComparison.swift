import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import Health
import StackModel

/// Compares an error with the stack; `AdviceChoice` decides what the result means for the advice.
struct StackComparison {
  enum Outcome {
    /// The stack shows what to do.
    case instruction(String)
    /// Several causes remain; the check tells them apart, if one can be written.
    case undecided(NextCheck?)
  }

  private let cause: FoundCause
  private let rule: RuleAdvice?
  private let scope: StepScope
  private let service: DeployedService
  private let error: String
  private let isDown: Bool
  private let hasPlace: Bool
  /// Whether the error is the engine's, for which localhost is the host.
  private let isEngineError: Bool
  /// Whether the health check is answered with 404.
  private let isCheckNotFound: Bool
  private let model: Stack
  private let projectFiles: [String]

  /// Nil for a cause that rests on a wrong value, which has been compared already.
  init?(
    of cause: FoundCause, rule: RuleAdvice?, _ text: PassageContext, _ evidence: RemedyEvidence?
  ) {
    scope = StepScope(cause.supporting, subjects: cause.subjects, faulty: cause.service, text)
    guard cause.group != .weaviate, cause.mismatch == nil,
      let service = scope.service(as: nil) ?? cause.incident.map(DeployedService.init),
      text.base.decisive[service.service]?.places.first?.isWrong != true
    else { return nil }
    (self.cause, self.service, self.rule) = (cause, service, rule)
    error = text.base.decisive[service.service]?.evidence.text ?? ""
    hasPlace = text.base.decisive[service.service]?.places.isEmpty == false
    isDown = text.base.health.services[service.service]?.isDown == true
    isEngineError = text.findings([StartFailure.other.id]).contains {
      $0.service == service.service
    }
    isCheckNotFound = text.findings(["container/healthcheck-http-error"]).flatMap(\.samples)
      .contains { line in line.text.contains("404") }
    (model, projectFiles) = (evidence?.model ?? Stack(nil), evidence?.projectFiles ?? [])
  }

  private var name: String { service.isNamed ? service.service : "the service" }
  private var isFailureClassCause: Bool { cause.group == .failureClass }
  /// Whether the advice is that for any failure of the class, and not that of a product's rule.
  private var isGeneral: Bool { isFailureClassCause && rule == nil }
  /// Whether the advice is general, or a rule says that its own rests on the same guess.
  private var isUsualGuess: Bool { isGeneral || isFailureClassCause && rule?.isUsualGuess == true }

  /// Whether the settings of the service are known, so that they can contradict a rule.
  var hasSettings: Bool { service.written != nil }

  /// Nil if the stack adds nothing to the error.
  var outcome: Outcome? {
    switch cause.failureClass {
    case .connectionRefused where isUsualGuess: ofRefusal
    case .nameNotResolved where isGeneral: ofUnknownHost
    case .notReadyYet where isGeneral: ofEarlyStart
    case .listensElsewhere where isUsualGuess || cause.id == "app/listens-on-loopback": ofLoopback
    case .outOfMemory where isUsualGuess: ofMemory
    case .deviceMissing where isGeneral || isUsualGuess && service.written != nil: ofDevice
    // Where the files are known and have no word of the error, it names no setting of theirs.
    case .settingInvalid where isGeneral && service.written != nil && !hasPlace: .undecided(nil)
    case .wrongPlatform where isGeneral && !namesProcessor: .undecided(nil)
    case .fileMissing: ofMissingFile
    case .settingInvalid where cause.supporting.contains("container/healthcheck-http-error"):
      ofRefusedCheck
    case .startCommandBroken where rule != nil: nil
    // The Dockerfile has not shown whether the command or the image is wrong, so any advice would guess.
    case .startCommandBroken where cause.id == "app/command-wrong" && service.isBuilt:
      check("{run:ls} -la", "this command shows where the files are in the image")
    case .startCommandBroken where cause.supporting.contains("shell/exec-format"):
      check(
        "docker image inspect --format '{{.Architecture}}' {image}; uname -m",
        "this command shows whether the image is for another CPU. If it is not, the script lacks its #! line"
      )
    // Without a path, the refusal may as well be that of a login or a system call.
    case .pathNotPermitted where isGeneral && !namesFile:
      .undecided(nil)
    default: nil
    }
  }

  /// What the error itself says to do, where no rule or cause knows it.
  var loggedAdvice: String? {
    // The advice for stored data begins with a backup, which a program's own seldom does.
    let isAboutData = [.dataDamaged, .dataVersion, .dataLocked].contains(cause.failureClass)
    return isGeneral && !isAboutData ? LoggedAdvice.sentence(in: error) : nil
  }

  private func check(_ command: String, of word: String? = nil, _ why: String) -> Outcome {
    var scope = scope
    scope.found["word"] = word.map { [$0] }
    return .undecided(
      scope.command(command).map { NextCheck($0, separates: [cause.id], why: why) })
  }

  private var namesProcessor: Bool {
    ["cpu", "arch", "instruction", "exec format", "amd64", "code 132"].contains {
      error.lowercased().contains($0)
    }
  }

  private var namesFile: Bool {
    error.contains("/") || cause.objects.contains { $0.last?.isLetter == true && !$0.contains(" ") }
  }

  /// The other service that the error names.
  private var namedPeer: String? {
    let isAboutPeer = cause.failureClass?.isAboutPeer == true
    // The objects lack the path of a URL, whose words may be names of services too.
    let text = isAboutPeer && !cause.objects.isEmpty ? cause.objects.joined(separator: " ") : error
    return model.directory.services(in: text, acceptsBareNames: isAboutPeer).first { $0 != name }
  }

  private var ofRefusal: Outcome? {
    if isEngineError {
      return check(
        "ss -ltn", "this command shows whether the port that the engine needs is open on its host")
    }
    let address = cause.objects.joined(separator: " ")
    if ["localhost", "127.0.0.1", "::1"].contains(where: { address.contains($0) }) { return nil }
    let servers = model.dependencies(of: name)
    if !isDown, namedPeer == nil, servers.count == 1, let server = servers.first,
      scope.found["host"]?.first?.first?.isNumber == true
    {
      return check(
        "{exec} getent hosts {found.word}", of: server,
        "this command shows the address of \(server). If there is none, \(server) is down. If the error has "
          + "another, restart \(name). If it has the same, \(server) does not listen on that port")
    }
    let server =
      namedPeer ?? scope.found["address"]?.first.map { address in "the server at \(address)" }
    let subject =
      server.map { server in "this command shows whether \(server)" }
      ?? "find the address that \(name) connects to in the lines around the error or in its "
      + "settings. This command then shows whether that server"
    // A proxy resolves the name of its upstream once, at its start.
    let mayBeStale = namedPeer == nil && server != nil && error.contains("upstream")
    let remark =
      mayBeStale ? ". If it was recreated, restart the proxy, which keeps the old address" : ""
    return check(
      "docker ps --all", "\(subject) is down, started after the error, or has another port\(remark)"
    )
  }

  private var ofUnknownHost: Outcome? {
    if let peer = namedPeer {
      return check(
        "docker ps --all --format '{{.Names}} {{.Status}} {{.Networks}}'",
        "this command shows whether \(peer) is down, or on another network than \(name)")
    }
    let hosts = cause.objects.map { String($0.prefix { $0 != ":" }) }.filter {
      $0.contains(".") && $0.last?.isLetter == true
    }
    guard hosts.count == 1 else { return nil }
    return check(
      "nslookup {found.word}", of: hosts[0],
      "this command shows whether the name is wrong, or only the DNS of the container fails")
  }

  private var ofEarlyStart: Outcome? {
    let peer = namedPeer
    let awaited = (service.written?.dependencies ?? []).filter { $0.service == peer ?? $0.service }
    guard !awaited.isEmpty, awaited.allSatisfy({ $0.condition != .started }) else { return nil }
    return .instruction(
      "Restart \(name), and let it retry. Its depends_on has no effect after a reboot, or if the "
        + "health check passes too early")
  }

  /// A port is opened only for a client outside of the container.
  private var ofLoopback: Outcome? {
    let refused = (scope.found["refused"] ?? []).flatMap { Endpoint.all(in: $0) }
    let isOnlyLocal = !refused.isEmpty && refused.allSatisfy(\.isLoopback) && service.ports.isEmpty
    return isOnlyLocal && scope.peer == nil ? .undecided(nil) : nil
  }

  private var ofMemory: Outcome? {
    let hasNoLimit = service.written.map { $0.memoryLimit == nil } ?? false
    guard namedPeer != nil || isGeneral && hasNoLimit else { return nil }
    return check(
      "docker stats --no-stream",
      "this command shows which container is at its limit, or uses up the memory of the host or virtual machine"
    )
  }

  private var ofDevice: Outcome? {
    let keys = [["devices"], ["gpus"], ["deploy", "resources", "reservations", "devices"]]
    if let node = service.written?.node, keys.allSatisfy({ node[path: $0] == nil }) { return nil }
    let device = cause.objects.first { $0.hasPrefix("/dev/") }
    return check(
      device == nil ? "ls /dev" : "ls -l {found.word}", of: device,
      "this command shows whether the host has the device. If not, it lacks the driver. If so, \(name) requests "
        + "no device, another one, or too few of its capabilities")
  }

  /// A check that gets an answer has the right program and port.
  private var ofRefusedCheck: Outcome? {
    guard isCheckNotFound, let test = service.written?.node[path: ["healthcheck", "test"]] else {
      return nil
    }
    return .instruction(
      "Let the health check at \(test.origin) ask for a path that \(name) has, or add that route")
  }

  private var ofMissingFile: Outcome? {
    guard let written = service.written else { return nil }
    let sources = model.services.flatMap(\.volumes).compactMap(\.projectSource)
    for path in cause.objects + (scope.found["path"] ?? []) where path.hasPrefix("/") {
      if let mount = written.mount(holding: path) {
        guard isGeneral, mount.kind == .bind, let source = mount.source else { return nil }
        let file = source + path.dropFirst(mount.target.count)
        return .instruction(
          "Put the file at \(file), which \(name) sees as \(path), or correct the path")
      }
      let unmounted = projectFiles.filter { file in
        file.lastPathPart == path.lastPathPart && !sources.contains(where: file.isWithin)
      }
      // A running server also misses the files that its visitors ask for.
      guard isDown, written.build == nil, unmounted.count == 1 else { continue }
      return .instruction(
        "No service mounts \(unmounted[0]). Add ./\(unmounted[0]):\(path):ro to the volumes of "
          + "\(name) in \(written.origin.file)")
    }
    return nil
  }
}
