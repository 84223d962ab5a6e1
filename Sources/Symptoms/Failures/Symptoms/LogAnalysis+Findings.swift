package import Findings
package import Health
import Interpretation
package import Places
import Rules

/// The failures that no error line states: failing requests and restart loops.
extension LogAnalysis {
  /// The last line of the requests that keep failing, for a log that gives no reason.
  ///
  /// If the service has served nobody, its settings are searched for the status with which it refuses.
  package func failedRequest(_ statuses: [SymptomStatus], in search: PlaceSearch?) -> DecisiveLine?
  {
    let entry = zip(entries, statuses).first { $0.request != nil && $1.isEvidence }?.0
    guard let request = entry?.request else { return nil }
    var line = DecisiveLine(service: service.name, evidence: request)
    let work = TextInterpreter(classifier.library.index).summary(of: request.text).work
    // A 403 or a 404 has many sources beside the line that names it.
    if log.successes.isEmpty, let status = work?.status,
      ResponseKind(status: status) == .otherRefusal,
      let place = search?.place(answeringWith: status)
    {
      line.places = [place]
    }
    return line
  }

  /// The findings beside the decisive line: a restart loop, and requests that keep failing.
  package func findings(statuses: [SymptomStatus]) -> [Finding] {
    let subject = Subject.service(service.name)
    let restarts = loop.map { line in
      Finding(
        id: "container/restart-loop", kind: .log, severity: .error,
        title: "It keeps restarting",
        proves: "Its log shows several starts, so the program exited in between.",
        subject: subject,
        count: line.count,
        samples: [
          Evidence(source: line.source, line: line.line, time: line.time, text: line.written)
        ],
        values: ["ended": ["yes"]])
    }
    let requests = zip(entries, statuses).filter { $0.lines.isEmpty && $1 == .current }
    return [restarts].compactMap { $0 } + requests.flatMap { entry, _ in findings(of: entry) }
  }

  /// The finding on failing requests, and a second one where a cause can rest on how they fail.
  private func findings(of requests: Entry) -> [Finding] {
    let symptom = requests.symptom
    let isRefused = symptom.kind == .refusedRequests
    let refusal = "Nearly all requests " + (symptom.isAbandoned ? "get no answer" : "are refused")
    let general = isRefused ? refusal : "A request keeps failing with a server error"
    var values = ["failing": ["yes"]]
    if isRefused, symptom.route != nil { values["one-route"] = ["yes"] }
    let manner: String? =
      switch symptom.route?.kind {
      case .forbidden: "http/writes-forbidden"
      case .redirectLoop: "http/redirect-loop"
      case .tooLarge, .serverError, .lost, nil: nil
      }
    let ids = [isRefused ? "http/requests-refused" : "http/requests-failing", manner]
    return ids.compactMap { $0 }.map { id in
      Finding(
        id: id, kind: .log, severity: .error,
        title: symptom.route.map { "It " + $0.phrase } ?? general, subject: .service(service.name),
        count: symptom.count, first: symptom.first.time, last: symptom.last.time,
        samples: [requests.request].compactMap { $0 }, values: values)
    }
  }
}
