/// Decides when an incident is worth a message: once it has settled, once for each further cause,
/// and once when it is over.
///
/// Times are seconds from a moment that all watches share.
struct IncidentTracker {
  enum Event: Equatable {
    case trouble(StackCondition.Trouble)
    case recovery(Recovery)
  }

  /// What an announced incident is about, and since when.
  struct Opening: Codable, Equatable {
    var summary: String
    var since: Double
  }

  /// The end of the trouble of some services of one project.
  struct Recovery: Equatable {
    var project: String
    var services: [String]
    /// The summaries of what has ended.
    var ended: [String]
    /// How long it lasted; nil if its beginning is not known.
    var seconds: Double?
    /// The work that its outages affected, as the report counts it.
    var sizes: [String] = []
  }

  /// What is remembered of a service that has been in trouble.
  private struct History {
    var containers: [String]?
    var lastSeen = 0.0
    /// The trouble as it was seen last, and since when it has had its cause.
    var latest: (trouble: StackCondition.Trouble, since: Double)?
    var failingSince: Double?
    var lastFailure: Double?
    var wellSince: Double?
    /// The causes of its last incident that is over.
    var pastCauses: [String] = []
    /// The last time at which its project was being deployed.
    var lastChange = -Double.infinity
    /// The beginnings of its last failures outside of deployments.
    var recentFailureTimes: [Double] = []
    /// The longest time for which these containers were well and then failed again.
    var longestPause = 0.0
  }

  /// The causes that have had their message, by service; a recovery removes the service.
  private(set) var announced: [String: [String]]
  private(set) var openings: [String: Opening]
  private var histories: [String: History]
  /// How long a fault has to last.
  private let settleTime: Double

  /// A fault that ends too soon for a message gets one when it comes for the third time.
  private static let maxRecentFailures = 3
  private static let maxCauses = 4

  /// How long a fault may last during a deployment, and a service may be stopped.
  private var deploymentGracePeriod: Double { 10 * settleTime }
  /// How long a cause has to stay the same: a crash may be seen before its last lines.
  private var steadyTime: Double { settleTime / 6 }
  /// How long a service is remembered after its trouble, or after it was removed.
  private var memory: Double { max(3600, 2 * deploymentGracePeriod) }

  /// Goes on from the incidents that an earlier watch has announced.
  init(
    settleTime: Double, announced: [String: [String]] = [:], openings: [String: Opening] = [:],
    now: Double = 0
  ) {
    (self.settleTime, self.announced, self.openings) = (settleTime, announced, openings)
    histories = announced.mapValues { _ in History(lastSeen: now) }
  }

  /// Takes the present condition, and returns the messages that are due.
  mutating func take(_ condition: StackCondition, at now: Double) -> [Event] {
    var events: [Event] = []
    for (name, service) in condition.services.sorted(by: { $0.key < $1.key }) {
      guard var history = histories[name] ?? service.trouble.map({ _ in History() }) else {
        continue
      }
      update(&history, service, now)
      if let trouble = dueTrouble(history, announced[name], now) {
        announce(trouble, of: name, &history, now)
        events.append(.trouble(trouble))
      }
      let isForgotten = announced[name] == nil && now - (history.wellSince ?? now) > memory
      histories[name] = isForgotten ? nil : history
    }
    for (name, history) in histories where condition.services[name] == nil {
      histories[name]?.failingSince = nil
      histories[name]?.wellSince = nil
      if now - history.lastSeen > memory { (histories[name], announced[name]) = (nil, nil) }
    }
    let open = announced.keys.sorted().filter { condition.services[$0] != nil }
    let projects = Dictionary(grouping: open) { condition.services[$0]?.project ?? "" }
    for (project, names) in projects.sorted(by: { $0.key < $1.key }) {
      let ended = recovered(among: names, now)
      if !ended.isEmpty { events.append(.recovery(close(ended, in: project, condition))) }
    }
    openings = openings.filter { announced[$0.key] != nil }
    return events
  }

  private mutating func announce(
    _ trouble: StackCondition.Trouble, of name: String, _ history: inout History, _ now: Double
  ) {
    // Another fault is no relapse.
    if announced[name] == nil, !history.pastCauses.isEmpty,
      !history.pastCauses.contains(trouble.cause)
    {
      history.longestPause = 0
    }
    announced[name, default: []].append(trouble.cause)
    guard openings[name] == nil || !trouble.cause.isEmpty else { return }
    let since =
      openings[name]?.since ?? history.failingSince ?? history.recentFailureTimes.first ?? now
    openings[name] = Opening(summary: trouble.summary, since: since)
  }

  /// The services that have recovered; they wait a while for others that no longer fail either.
  private func recovered(among names: [String], _ now: Double) -> [String] {
    let mending = names.filter { histories[$0]?.failingSince == nil }
    let ended = mending.filter { hasRecovered($0, now) }
    return ended == mending || ended.contains { hasRecovered($0, now - deploymentGracePeriod) }
      ? ended : []
  }

  private mutating func close(_ names: [String], in project: String, _ condition: StackCondition)
    -> Recovery
  {
    let outages = names.compactMap { name -> StackCondition.PastOutage? in
      guard let outage = condition.services[name]?.pastOutage, let since = openings[name]?.since
      else { return nil }
      // An outage that ended long before this trouble was noticed is another one.
      return outage.end >= since - settleTime ? outage : nil
    }
    let known = names.compactMap { openings[$0] }
    let end = names.compactMap { histories[$0]?.lastFailure ?? histories[$0]?.wellSince }.max()
    for name in names {
      histories[name]?.pastCauses = announced.removeValue(forKey: name) ?? []
      histories[name]?.latest = nil
      histories[name]?.recentFailureTimes = []
    }
    return Recovery(
      project: project, services: names, ended: known.map(\.summary),
      seconds: outages.map(\.seconds).max() ?? known.map(\.since).min().map { (end ?? $0) - $0 },
      sizes: outages.map(\.summary))
  }

  private func update(_ history: inout History, _ service: StackCondition.Service, _ now: Double) {
    history.lastSeen = now
    if service.isChanging { history.lastChange = now }
    if history.containers != service.containers {
      // Reset the failure history after the containers were recreated.
      (history.containers, history.recentFailureTimes) = (service.containers, [])
      (history.longestPause, history.wellSince) = (0, nil)
    }
    guard let trouble = service.trouble else {
      history.failingSince = nil
      history.wellSince = service.isWell ? history.wellSince ?? now : nil
      return
    }
    // The time for which a service was stopped does not count for a fault after its start.
    if history.latest?.trouble.isStop != trouble.isStop { history.failingSince = nil }
    if history.failingSince == nil, !trouble.isStop, now - history.lastChange >= settleTime {
      if let wellSince = history.wellSince {
        history.longestPause = max(history.longestPause, now - wellSince)
      }
      let recent = history.recentFailureTimes.filter { now - $0 <= memory }
      // A state between failing and well does not end an outbreak.
      if history.wellSince != nil || recent.isEmpty {
        history.recentFailureTimes = (recent + [now]).suffix(Self.maxRecentFailures)
      }
    }
    history.lastFailure = now
    let isSame = history.latest?.trouble.cause == trouble.cause
    history.latest = (trouble, isSame ? history.latest?.since ?? now : now)
    (history.failingSince, history.wellSince) = (history.failingSince ?? now, nil)
  }

  private func dueTrouble(_ history: History, _ causes: [String]?, _ now: Double)
    -> StackCondition.Trouble?
  {
    guard let (trouble, since) = history.latest else { return nil }
    let failing = now - (history.failingSince ?? now)
    let isCalm = !trouble.isStop && now - history.lastChange >= settleTime
    // A fault is noticed some time after it began.
    let lasted = history.failingSince == nil ? 0 : max(failing, trouble.loggedSeconds)
    let hasSettled = isCalm ? lasted >= settleTime : failing >= deploymentGracePeriod
    guard let causes else {
      let isRecurring =
        !trouble.isStop && history.recentFailureTimes.count >= Self.maxRecentFailures
      let isSteady = now - since >= steadyTime || failing >= 2 * settleTime
      return (hasSettled || isRecurring) && isSteady ? trouble : nil
    }
    // Do not notify again when a failing service is stopped.
    let isNew = !causes.contains(trouble.cause) && causes.count < Self.maxCauses && !trouble.isStop
    return isNew && hasSettled && now - since >= settleTime ? trouble : nil
  }

  /// A service that has relapsed before has to stay well for longer than it did then.
  private func hasRecovered(_ name: String, _ now: Double) -> Bool {
    guard let history = histories[name], let wellSince = history.wellSince else { return false }
    return now - wellSince >= max(2 * settleTime, min(1.5 * history.longestPause, memory))
  }
}
