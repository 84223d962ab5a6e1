import Basics
import Failures
import Findings
import Health
import Intake

/// Judges the deleted logs by the tables that judge the present ones.
extension DeletedLogs {
  /// The timeline of a service with the logs and runs of its earlier containers before its own.
  func wholeTimeline(of present: ServiceTimeline, analyze: (Activity) -> LogAnalysis)
    -> (timeline: ServiceTimeline, analysis: LogAnalysis)?
  {
    guard let activity = wholeActivity(of: present) else { return nil }
    let analysis = analyze(activity)
    var whole = present
    whole.take(activity, analysis)
    whole.container?.earlierRuns += runs(of: present.name)
    return (whole, analysis)
  }

  /// The faults that the containers had when they were last seen, or had got over.
  ///
  /// Containers that fail in the same way one after the other have one fault, and it is not over
  /// while the present container fails without having worked.
  func faults(
    beside present: [ServiceTimeline], _ health: StackHealth, _ analyzer: LogAnalyzer,
    ignored: IgnoreList
  ) -> [StackHealth.EarlierFault] {
    present.flatMap { service in
      var faults: [StackHealth.EarlierFault] = []
      var open: StackHealth.EarlierFault?
      for log in containers where log.service == service.name {
        var fault = Self.fault(of: log, like: service, analyzer, ignored)
        if let earlier = open.take() {
          if fault?.continues(earlier) == true {
            fault?.incident.since = earlier.incident.since
          } else {
            faults.append(earlier.replaced(at: log.container?.created))
          }
        }
        open = fault
      }
      let state = health.services[service.name]?.status.state ?? .unknown
      let goesOn = (state.isTrouble || state == .starting) && service.activity.served == nil
      if let open, !goesOn { faults.append(open.replaced(at: service.container?.created)) }
      return faults
    }
  }

  /// Whether a container had a fault that was not over when it was last seen.
  static func wasFailing(_ log: KeptLog, _ analyzer: LogAnalyzer) -> Bool {
    fault(of: log, like: ServiceTimeline(log.service), analyzer, nil)?.incident.sighting != nil
  }

  private static func fault(
    of log: KeptLog, like present: ServiceTimeline, _ analyzer: LogAnalyzer, _ ignored: IgnoreList?
  ) -> StackHealth.EarlierFault? {
    var timeline = ServiceTimeline(log.service)
    timeline.container = log.container
    timeline.isServer = present.isServer
    timeline.backgroundErrors = present.backgroundErrors
    timeline.dependencies = present.dependencies
    timeline.isAccepted = ignored?.acceptsState(of: timeline, at: log.seen) == true
    let hasFailed = timeline.hasCrashed(at: log.seen) || log.container?.probe == .failing
    let service = LogAnalysis.Service(
      log.service, images: [log.image].compactMap(\.self),
      isRunning: log.container?.phase == .running && !hasFailed, hasFailed: hasFailed)
    timeline.take(log.activity, analyzer.analysis(of: service, log.activity))
    for (index, symptom) in timeline.symptoms.enumerated() {
      timeline.symptoms[index].isIgnored = ignored?.covers(symptom, of: log.service) == true
    }
    return StackHealth.EarlierFault(of: timeline, seen: log.seen)
  }
}

extension ServiceTimeline {
  fileprivate mutating func take(_ activity: Activity, _ analysis: LogAnalysis) {
    log = analysis.log
    log.start = activity.start
    log.end.time = activity.end
    symptoms = analysis.symptoms
    setActivity(activity, readBy: analysis)
  }

  /// Sets its activity, and what the rules of its product find in that.
  mutating func setActivity(_ activity: Activity, readBy analysis: LogAnalysis?) {
    self.activity = activity
    // An excerpt may lack the banner by which its product is known.
    isProxy =
      analysis?.isProxy == true
      || activity.errors.all.contains { group in group.error.message.hasSuffix(" to upstream") }
    probeRoutes = Set(activity.routes.filter(\.isProbe).map(\.text))
    let banners = activity.kinds.filter { kind in
      kind.role == .ready && analysis?.isReady(kind) == true
    }
    readyLines = banners.flatMap(\.bursts.kept)
  }
}
