import Diagnosis
import Docker
import Findings
import Health
import Live
import ReportModel

/// What one diagnosis means for notifications: the incidents, and the state of each service.
struct StackCondition {
  /// One incident, with its message.
  struct Trouble: Equatable {
    /// The id of the cause; empty where none is known.
    var cause = ""
    var message: String
    /// The fault in one redacted line, for the message of its end.
    var summary = ""
    /// Whether the service was only stopped, which is a part of every deployment.
    var isStop = false
    /// For how many seconds the logs show it, which may be longer than the watch has known it.
    var loggedSeconds: Double = 0
  }

  /// An outage that is over, as the report tells it.
  struct PastOutage {
    var summary: String
    var seconds: Double
    /// Its end, in seconds since 1970.
    var end: Double
  }

  struct Service {
    /// The compose project; empty for a container without one.
    var project = ""
    /// The ids of its containers; they change when it is deployed.
    var containers: [String] = []
    var isWell = false
    /// Whether it fails, by a fault of its own or of another service.
    var isFailing = false
    /// Whether its project is being deployed or is still starting.
    var isChanging = false
    /// The incident that begins in this service.
    var trouble: Trouble?
    /// The latest outage that began in it.
    var pastOutage: PastOutage?
  }

  var services: [String: Service] = [:]
  /// Those of the report, which every message repeats.
  var disclosures: [String] = []

  /// The name under which the engine itself is a service.
  static let engine = "the container engine"
  /// The name of a fault that no single service has.
  private static let wholeStack = "the stack"
}

extension StackCondition {
  /// Reads a report; `deployed` are the projects in which somebody has just stopped or created a
  /// container.
  init(
    _ report: TriageReport, containers: [ContainerInspection], deployed: Set<String>,
    _ text: NotificationText
  ) {
    disclosures = report.disclosures
    let assessment = report.assessment
    let byService = Dictionary(grouping: containers, by: \.service)
    func project(_ service: String) -> String { byService[service]?.first?.project ?? "" }
    let starting = assessment.services.filter { $0.state == .starting }.map { project($0.name) }
    let changing = deployed.union(starting)
    let roots = Set(assessment.isBroken ? assessment.incidents.map(\.root) : [])
    for status in assessment.services {
      var service = Service(
        project: project(status.name), containers: (byService[status.name] ?? []).map(\.id))
      service.isWell = [.healthy, .recovered, .completed].contains(status.state)
      service.isFailing = status.state.isTrouble && status.state != .recovering
      service.isChanging = changing.contains(service.project)
      let isNeeded = assessment.incidents.contains { incident in
        incident.root == status.name
          && assessment.services.contains {
            incident.affected.contains($0.name) && $0.state != .stopped
          }
      }
      if status.state == .stopped, !isNeeded {
        service.trouble = text.trouble(ofStopped: status, in: service.project, report)
      } else if roots.contains(status.name), status.state != .recovering,
        !Self.runsAfterOneCrash(status, byService[status.name] ?? [])
      {
        service.trouble = text.trouble(of: status, in: service.project, report)
      }
      service.pastOutage = text.pastOutage(of: status.name, report)
      services[status.name] = service
    }
    var stack = Service(isWell: !assessment.isBroken, isChanging: !changing.isEmpty)
    if assessment.verdict == .faulty, roots.isEmpty { stack.trouble = text.trouble(of: report) }
    services[Self.wholeStack] = stack
    services[Self.engine] = Service(isWell: true)
  }

  /// Whether only time can tell if a crash was the first of a loop.
  ///
  /// After a reboot, many clients crash once, since the engine starts them before their server.
  static func runsAfterOneCrash(_ status: ServiceStatus, _ containers: [ContainerInspection])
    -> Bool
  {
    status.rule == "crash-loop" && !containers.isEmpty
      && containers.allSatisfy { $0.state.isUp && $0.restartCount <= 1 }
  }

  /// The condition while the engine does not answer, when nothing is known of any service.
  init(withoutEngine reason: String, _ text: NotificationText) {
    // An engine is restarted for updates, so it gets the time of a deployment.
    services[Self.engine] = Service(isChanging: true, trouble: text.trouble(ofEngine: reason))
  }
}
