import Basics
import Findings
import Health
import Platform
import Redaction

/// One request, job or task that failed before a change.
///
/// It is stored between commands, so a new field must be optional.
struct FailedItem: Codable {
  /// What an error has interrupted, if the log names no failed request or job.
  enum Scope: String, Codable {
    /// A request to a server that has no access log.
    case unloggedRequest
    /// Any request to a server whose database is not prepared.
    case anyRequest
    /// A task of a program without an open port, or the start of a server.
    case taskOrStart
  }

  let service: String
  var route: String = ""
  var error: ErrorGroup?
  /// Whether the route has succeeded, or has failed in application code.
  var isKnownToExist: Bool = false
  var failures: FormerFailures = FormerFailures()
  /// Whether all its successes are those of code that has been edited since.
  var hasOutdatedSuccesses: Bool?
  var scope: Scope?
  /// The HTTP status with which it failed; nil for a job.
  var status: Int?
  /// The path of one failed request, with the ids that the route leaves out.
  var path: String?
  /// The statuses below 500 that the route has had; nil if the change leaves the program as it is.
  var usualStatuses: [Int]?
  /// The exceptions with which it failed; nil if the change leaves the program as it is.
  var exceptions: [LoggedError]?

  var work: InterruptedWork { error.map(InterruptedWork.task) ?? .named(route) }
  var identity: [String] { [service, route, error?.key.id ?? ""] }

  var name: String {
    guard route.isEmpty else { return route }
    if scope == .anyRequest { return "requests to \(service)" }
    return path ?? "the failed operation of \(service)"
  }

  /// What the user can do to try it again, as the start of a sentence.
  var instruction: String {
    if let path, route.isEmpty || route.hasPrefix("GET ") {
      return "Repeat the failed request (\(route.isEmpty ? "" : "GET ")\(path))"
    }
    return scope == .anyRequest
      ? "Open a page of \(service) that uses the database" : "Repeat \(name)"
  }

  /// Keeps only those parts of its errors that find them in another log.
  func redacted(by redactor: inout Redactor) -> FailedItem {
    var item = self
    item.route = redactor.redact(route)
    item.path = path.map { path in redactor.redact(path) }
    item.exceptions = exceptions?.map { exception in
      LoggedError(type: exception.type, message: redactor.redact(exception.message))
    }
    item.error = error.map { group in
      let error = LoggedError(message: redactor.redact(group.error.message))
      return ErrorGroup(group.key, error, sample: Evidence(source: ""))
    }
    return item
  }
}

extension FailedItem {
  private static let maxExceptions = 4

  /// Describes a route or job that failed with some exceptions.
  init(
    _ request: RecentRequest, in activity: Activity, exceptions: [LoggedError], editsProgram: Bool
  ) {
    self.init(service: request.service, route: request.route)
    let responses = activity.responses(to: route)
    let failure = responses.last { answer in answer.outcome == .failed }
    isKnownToExist = request.successes > 0 || !exceptions.isEmpty
    if let pattern = route.split(separator: " ").last, pattern.hasPrefix("/") {
      status = request.outcome == .failed ? request.status : failure?.status
      path = Self.path(matching: pattern, in: failure?.sample.text ?? "")
    }
    guard editsProgram else { return }
    self.exceptions = exceptions.suffix(Self.maxExceptions)
    // While a server is down, its proxy also fails the requests that are normally redirected.
    guard let status, !RecentRequest.unavailableStatuses.contains(status) else { return }
    usualStatuses = responses.filter { answer in answer.outcome != .failed }.map(\.status)
  }

  private static func path(matching pattern: Substring, in line: String) -> String {
    let words = line.split { character in " \"?".contains(character) }.map(String.init)
    return words.first { word in word.matches(glob: String(pattern)) } ?? String(pattern)
  }
}

extension Activity {
  func responses(to route: String) -> [Route.Responses] {
    routes.filter { entry in entry.text == route }.flatMap(\.responses)
  }
}
