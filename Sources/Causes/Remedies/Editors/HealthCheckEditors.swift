import Builds
import Basics
import ComposeChecks
import ComposeFile
import Diagnosis
import Docker
import Findings
import StackModel

/// Corrects the program, the port or the path of a service's health check.
enum HealthCheckEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.cause.id == "docker/healthcheck-broken" else { return nil }
    for service in fault.services {
      let words = service.healthcheck?.text.split(separator: " ").map(String.init) ?? []
      guard !words.isEmpty else { continue }
      let lines = fault.text.lines(of: service).filter { $0.key == "healthcheck" }
      let found =
        fault.isAbout(
          "container/healthcheck-command-missing", "compose/healthcheck-command-missing")
        ? program(words, service, fault)
        : port(lines, service, fault) ?? path(words, lines, service, fault)
      if let found { return found }
    }
    return nil
  }

  /// The only URL of a test such as `curl -f http://localhost:8000/health`, if it needs no quotes.
  private static func url(in words: [String]) -> String? {
    let urls = words.map { $0.filter { !"'\"".contains($0) } }.filter { word in
      ["http://", "localhost", "127.0.0.1"].contains { word.hasPrefix($0) }
    }
    guard urls.count == 1,
      urls[0].allSatisfy({ $0.isAlphanumeric(or: ":/._-?=") })
    else { return nil }
    return urls[0].hasPrefix("http://") ? urls[0] : "http://" + urls[0]
  }

  /// Requests the same URL with the interpreter of the image, such as that of `python:3-slim`.
  private static func program(_ words: [String], _ service: ComposeService, _ fault: RepairCase)
    -> Proposal?
  {
    let isPlainRequest = !words.contains { ["|", "&&", "-H", "-u", "-d", "-X"].contains($0) }
    guard let tool = words.first(where: { ["curl", "wget"].contains($0) }), isPlainRequest,
      let url = url(in: words)
    else { return nil }
    let container = fault.evidence.containers(of: service.name).first
    let start =
      service.commandWords + [fault.evidence.model.build(of: service.name)?.image?.base.text ?? ""]
    let texts =
      [service.image?.value ?? ""] + start + (container.map { $0.entrypoint + $0.command } ?? [])
    let hints = Set(texts.flatMap { $0.split { !$0.isLetter } })
    func has(_ variable: String, _ names: Substring...) -> Bool {
      container?.variable(variable) != nil || !hints.isDisjoint(with: names)
    }
    let test: [String]
    if has("PYTHON_VERSION", "python", "gunicorn", "uvicorn") {
      test = ["python3", "-c", "import urllib.request as r; r.urlopen('\(url)')"]
    } else if has("NODE_VERSION", "node", "npm") {
      let get = "require('http').get('\(url.replacing("//localhost", with: "//127.0.0.1"))', "
      test = ["node", "-e", get + "r => process.exit(r.statusCode < 400 ? 0 : 1))"]
    } else if has("RUBY_VERSION", "ruby") {
      test = ["ruby", "-ropen-uri", "-e", "URI.open('\(url)')"]
    } else if has("PHP_VERSION", "php") {
      test = ["php", "-r", "exit(file_get_contents('\(url)') === false ? 1 : 0);"]
    } else if tool == "curl", !hints.isDisjoint(with: ["alpine", "busybox"]) {
      test = ["wget", "-q", "-O", "/dev/null", url.replacing("//localhost", with: "//127.0.0.1")]
    } else {
      return nil
    }
    let list = (["CMD"] + test).map { "\"\($0)\"" }.joined(separator: ", ")
    return Proposal(
      kind: .keepsTarget,
      action: "Write the health check of \(service.name) with \(test[0])",
      note: "the image has no \(tool)",
      changes: [SettingChange(service: service.name, path: "healthcheck.test", value: "[\(list)]")])
  }

  private static func port(_ lines: [SettingLine], _ service: ComposeService, _ fault: RepairCase)
    -> Proposal?
  {
    let observed = fault.evidence.model.directory.observedPorts(of: service.name)
    let listening = observed.isEmpty ? service.certainPorts : observed
    guard listening.count == 1, let right = listening.first else { return nil }
    let probed = lines.flatMap { line in
      ["localhost", "127.0.0.1", "0.0.0.0"].flatMap(line.ports(after:))
    }
    guard let wrong = (probed + fault.values("port").compactMap { Int($0) }).first, wrong != right,
      case let changed = lines.compactMap({ $0.replacing("\(wrong)", with: "\(right)") }),
      changed.count == 1,
      let kind = EditKind(
        moving: .healthCheck, of: service.name, from: wrong, to: right, in: fault.evidence.model)
    else { return nil }
    return Proposal(
      kind: kind,
      action: "Let the health check of \(service.name) use port \(right)",
      note: "\(service.name) listens on \(right)", files: fault.text.files(with: changed))
  }

  private static func path(
    _ words: [String], _ lines: [SettingLine], _ service: ComposeService, _ fault: RepairCase
  ) -> Proposal? {
    guard let address = url(in: words)?.dropFirst("http://".count),
      let slash = address.firstIndex(of: "/"),
      let right = fault.evidence.servedPath(for: String(address[slash...]), by: [service.name])
    else { return nil }
    let changed = lines.compactMap {
      $0.replacing(String(address), with: address[..<slash] + right)
    }
    guard !changed.isEmpty else { return nil }
    return Proposal(
      kind: .keepsTarget,
      action: "Let the health check of \(service.name) request \(right)", note: "answered with 404",
      files: fault.text.files(with: changed))
  }
}

/// Corrects the path by which a load balancer checks its servers: `option httpchk GET /health`.
enum BalancerCheckEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.cause.id == "haproxy/check-path-wrong" else { return nil }
    for service in fault.services {
      let lines = fault.text.lines(of: service)
      let servers = fault.evidence.model.servers(of: service.name).sorted()
      for line in lines where line.mentions("httpchk", "http-check", "health_uri") {
        let words = line.text.split(whereSeparator: \.isWhitespace).map(String.init)
        guard let wrong = words.first(where: { $0.hasPrefix("/") }),
          let right = fault.evidence.servedPath(for: wrong, by: servers),
          let changed = line.replacing(wrong, with: right)
        else { continue }
        return Proposal(
          kind: .keepsTarget,
          action: "Let \(service.name) check \(right) instead of \(wrong)",
          note: "answered with 404", files: fault.text.files(with: [changed]))
      }
    }
    return nil
  }
}

extension RemedyEvidence {
  /// The path to check instead of one that got 404: a similar one, a health path, or the root.
  fileprivate func servedPath(for wrong: String, by servers: [String]) -> String? {
    func answered(_ statuses: Int...) -> Set<String> {
      let routes = servers.flatMap { activities[$0]?.routes ?? [] }.filter { route in
        ["GET /", "HEAD /", "OPTIONS /"].contains(where: route.text.hasPrefix)
          && route.responses.contains { statuses.contains($0.status) }
      }
      return Set(routes.map { route in String(route.text.drop { $0 != "/" }) })
    }
    let missing = answered(404)
    guard missing.contains(wrong) else { return nil }
    let paths = answered(200, 204).subtracting(missing).sorted().filter { path in
      path.count < 64 && path.allSatisfy { $0.isAlphanumeric(or: "/_-.") }
    }
    let isHealth = { (path: String) in
      ["health", "ready", "live", "ping"].contains { path.contains($0) }
    }
    return Spelling.nearest(wrong, in: paths) ?? paths.first(where: isHealth)
      ?? paths.first { $0 == "/" }
  }
}

/// Lets a service wait until the one that it needs is healthy.
enum StartOrderEditor: Editor {
  /// A health check over TCP, since a first start runs a temporary server on a socket only.
  ///
  /// Nil for an unknown product, and for a server whose command may change its port.
  private static func check(of server: ComposeService) -> String? {
    guard server.command == nil else { return nil }
    switch server.product?.kind {
    case "postgres":
      // With another user, the server would log a refused login at each check.
      let user = server[environment: "POSTGRES_USER"]?.value ?? "postgres"
      let isPlain = user.allSatisfy { character in character.isAlphanumeric(or: "_") }
      return "pg_isready -h 127.0.0.1" + (isPlain && !user.isEmpty ? " -U \(user) -d postgres" : "")
    case "redis": return "redis-cli ping"
    default: return nil
    }
  }

  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.isOf(.notReadyYet) else { return nil }
    let named = fault.values("service", "peer").map { String($0.prefix { $0 != ":" }) }
    let failed = Set(fault.evidence.containers.filter(\.state.hasFailed).map(\.service))
    for client in fault.services where failed.contains(client.name) {
      for peer in named.compactMap({ fault.project[service: $0] }) where peer.name != client.name {
        let condition = client.dependencies.first { $0.service == peer.name }?.condition
        guard condition ?? .started == .started, peer.healthcheck?.test != .disabled,
          !peer.dependencies.contains(where: { $0.service == client.name })
        else { continue }
        var changes = [
          SettingChange(
            service: client.name, path: "depends_on.\(peer.name).condition",
            value: "service_healthy")
        ]
        if peer.healthcheck == nil {
          guard let test = check(of: peer) else { continue }
          changes += [("test", test), ("interval", "5s"), ("start_period", "60s")].map {
            SettingChange(service: peer.name, path: "healthcheck.\($0.0)", value: $0.1)
          }
        }
        var proposal = Proposal(
          kind: .keepsTarget,
          action: "Let \(client.name) wait until \(peer.name) is healthy",
          note: "does not wait until \(peer.name) is ready", changes: changes)
        // A health check would take a new container of the server, which is ready by now.
        if peer.healthcheck == nil, fault.evidence.isUp(peer.name) {
          proposal.action +=
            ": give \(peer.name) a healthcheck, and add condition: service_healthy to depends_on"
          // Unlike `up --no-deps`, `start` waits until the server is healthy.
          let start = fault.evidence.stack.operation(.start, on: client.name)
          proposal.activation = Remedy.Step(
            "Recreate \(peer.name), and then start \(client.name)",
            operations: [fault.evidence.stack.operation(.recreate(.named), on: peer.name), start])
          proposal.workaround = Remedy.Step(
            "As a workaround, start \(client.name) again", operations: [start])
        }
        return proposal
      }
    }
    return nil
  }
}
