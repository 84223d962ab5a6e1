import Basics
import CauseSources
import ComposeFile
import Diagnosis
import Docker
import Findings
import Health

/// The findings and causes that the user accepts, each as `ID` or `ID@SERVICE`.
///
/// They come from `--ignore`, and from `x-logtriage: {ignore: [...]}` at the top of the compose file or
/// in a service.
struct IgnoreList {
  /// Whether `x-logtriage` has added to it.
  let hasComposeFileEntries: Bool
  private let written: [String]
  /// What a sender's compose file lists, and the user has not accepted.
  private let unheeded: [String]
  private let ownLogins: [RefusedLogin]
  /// For each id the services where it is ignored; nil stands for all.
  private var findings: [String: Set<String?>] = [:]
  private var causes: [String: Set<String?>] = [:]

  init(
    _ options: [String], _ project: ComposeProject?, _ library: CauseLibrary,
    ownLogins: [RefusedLogin], heedsComposeFile: Bool
  ) {
    self.ownLogins = ownLogins
    func entries(_ node: ComposeNode?) -> [String] {
      node?[path: ["x-logtriage", "ignore"]]?.texts.map(\.value) ?? []
    }
    let ofServices = (project?.root["services"]?.entries ?? []).flatMap { service in
      entries(service.value).map { $0.contains("@") ? $0 : "\($0)@\(service.key)" }
    }
    let ofFile = (entries(project?.root) + ofServices).filter { entry in
      !options.contains(entry) && !options.contains(String(entry.prefix { $0 != "@" }))
    }
    written = options + (heedsComposeFile ? ofFile : [])
    unheeded = heedsComposeFile ? [] : ofFile
    hasComposeFileEntries = written.count > options.count
    for entry in written {
      let parts = entry.split(separator: "@", maxSplits: 1).map(String.init)
      guard let id = parts.first else { continue }
      let service = parts.count > 1 ? parts[1] : nil
      findings[id, default: []].insert(service)
      guard let cause = library.cause(id) else { continue }
      causes[id, default: []].insert(service)
      // A restart loop is evidence for many causes, and accepting one must not hide the others.
      for link in cause.evidence
      where !link.finding.hasPrefix("container/") || link.count > 1 {
        findings[link.finding, default: []].insert(service)
      }
    }
  }

  func covers(_ id: String, of service: String?) -> Bool {
    findings[id].map { $0.contains(nil) || $0.contains(service) } ?? false
  }

  func covers(_ finding: Finding) -> Bool {
    covers(finding.id, of: finding.service)
      || finding.kind == .log
        && areOwnLogins(
          finding.count, finding.samples.first?.text ?? "", at: [finding.first, finding.last])
  }

  func covers(_ cause: FoundCause) -> Bool { covers(cause.id, of: cause.service) }

  /// Whether the finding that a symptom would give is ignored.
  func covers(_ symptom: Symptom, of service: String) -> Bool {
    let id =
      switch symptom.kind {
      case .failedRequests: "http/requests-failing"
      case .departure: ComposeState.changed.rawValue
      case .refusedRequests: "http/requests-refused"
      default: symptom.failureClass.map(FailureID.of) ?? FailureID.unexplained
      }
    let times = (symptom.recent + [symptom.first, symptom.last]).map(\.time)
    return !symptom.isSummary
      && (covers(id, of: service) || areOwnLogins(symptom.count, symptom.text, at: times))
  }

  /// Whether each of some equal lines is the refusal of one login of logtriage's own.
  private func areOwnLogins(_ count: Int, _ text: String, at times: [Timestamp?]) -> Bool {
    // A parsed line lacks the level with which the server's message may begin.
    let logins = ownLogins.filter { text.contains($0.message.split(separator: ":  ").last ?? "") }
    return count <= logins.count
      && times.allSatisfy { time in logins.contains { time.map($0.isLogged) ?? false } }
  }

  /// Whether the container is failing and that finding is ignored.
  func acceptsState(of timeline: ServiceTimeline, at now: Timestamp?) -> Bool {
    guard let container = timeline.container else { return false }
    let ids: [String] =
      if timeline.hasCrashed(at: now) {
        ["crashes", "exited-nonzero", "restart-loop", "not-started"]
      } else if container.phase != .running {
        ["service-down", "service-removed"]
      } else {
        container.probe == .failing || container.isFlapping(at: now) ? ["unhealthy"] : []
      }
    return ids.contains { covers("container/" + $0, of: timeline.name) }
  }

  /// The library without the causes that are ignored for all services.
  func remaining(of library: CauseLibrary) -> CauseLibrary {
    guard !causes.isEmpty else { return library }
    return CauseLibrary(library.causes.filter { causes[$0.id]?.contains(nil) != true })
  }

  /// The note for the report; nil if the ignore list is empty.
  func note(findings: Int, lines: Int) -> String? {
    guard !written.isEmpty else { return nil }
    let counts = [(findings, "finding"), (lines, "log line")].filter { $0.0 > 0 }
      .map { $0.counting($1) }
    let what = counts.isEmpty ? "nothing" : counts.joined(separator: " and ")
    let origin = hasComposeFileEntries ? " The compose file asks for that with x-logtriage." : ""
    return "Ignored on request: \(what) (\(written.joined(separator: ", "))).\(origin)"
  }

  /// The note on a sender's list; nil without one.
  var unheededNote: String? {
    guard !unheeded.isEmpty else { return nil }
    let entries = unheeded.map { entry in String(entry.prefix(80)) }.listed(max: 5)
    return "The sender's compose file asks with x-logtriage to ignore \(entries). "
      + "That was not done; if you agree, name each entry with --ignore."
  }
}
