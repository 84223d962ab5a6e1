import Findings
import Health

/// When a service started, stopped and was changed, by the engine, by Compose and by its own lines.
struct Runs {
  struct Stop {
    enum Kind {
      /// Only a line of the program says so, which a reload or one of its workers logs too.
      case announced
      /// Somebody may have asked for it.
      case exit
      case crash, pause
    }

    let time: Double
    let kind: Kind
    var status: Int?
    var line: DecisiveLine?
  }

  /// The starts that its ready lines and the engine show, and the ends of its pauses.
  let starts: [Double]
  let stops: [Stop]
  let reloads: [Double]
  /// When a new container was created for it.
  let creations: [Double]
  /// The times in which it started again and again.
  let loops: [Span]

  init(of service: ServiceTimeline) {
    let (activity, container) = (service.activity, service.container)
    let pauses = container?.pauses ?? []

    let notes = activity.kinds.filter { kind in kind.role != .error }
    reloads = notes.filter { kind in WorkSign.configurationReload.isIn(kind.text) }
      .flatMap(\.bursts.kept).flatMap(\.ends)

    let announced = notes.filter { kind in WorkSign.stop.isIn(kind.text) }.flatMap { kind in
      kind.bursts.kept.flatMap { burst in [burst.first, burst.last] }.map { place in
        Stop(time: place.clock, kind: .announced, line: service.line(kind, at: place))
      }
    }
    let paused = pauses.compactMap(\.start).map { time in Stop(time: time.clock, kind: .pause) }
    stops = (Self.exits(of: service) + paused + announced).sorted { $0.time < $1.time }

    let known = service.starts.flatMap(\.ends) + pauses.compactMap(\.end?.clock)
    starts = (known + (service.readyLines.isEmpty ? Self.banners(in: activity, after: stops) : []))
      .sorted()

    let recreations = activity.ends.filter(\.isRecreation).compactMap(\.time)
    // An earlier container's first run is the one with which its log begins.
    let newLogs = (activity.lostPeriods ?? []).map(\.upperBound)
    creations = (recreations + newLogs + [container?.created].compactMap(\.self)).map(\.clock)

    // Each worker of a server may log that it is ready, so the rarest such line counts the starts.
    let single = service.readyLines.filter { ready in ready.count < HealthPolicy.minLoopStarts }
    loops = service.readyLines.filter { ready in
      ready.count >= HealthPolicy.minLoopStarts
        && !single.contains { other in other.span.distance(to: ready.span) <= HealthPolicy.sameEvent
        }
    }.map(\.span)
  }

  /// A program without a ready line starts by repeating one of its first lines after a stop.
  private static func banners(in activity: Activity, after stops: [Stop]) -> [Double] {
    let times = activity.kinds.map(\.bursts.kept).filter { bursts in
      bursts.first?.last.record ?? .max <= HealthPolicy.firstRecords
    }.joined().flatMap(\.ends).sorted()
    return stops.compactMap { stop in times.first { time in time >= stop.time } }
  }

  /// The engine knows whether a stop was asked for, so its word replaces that of Compose.
  private static func exits(of service: ServiceTimeline) -> [Stop] {
    let runs = (service.container?.earlierRuns ?? []) + (service.container?.runs ?? [])
    let crashes = Set((service.container?.pastCrashes ?? []).compactMap(\.end))
    var exits = runs.compactMap { run in
      run.end.map { end in
        let isCrash = crashes.contains(end) || !run.isStopRequested && run.exitCode ?? 0 != 0
        return Stop(time: end.clock, kind: isCrash ? .crash : .exit, status: run.exitCode)
      }
    }
    let inspected = service.container?.finished.map { end in Stop(time: end.clock, kind: .exit) }
    let ofCompose = service.activity.ends.filter { end in !end.isRecreation }.compactMap { end in
      end.time.map { time in
        let isCrash = end.isRestarting || end.isCrash && !end.mayBeStopTimeout
        return Stop(time: time.clock, kind: isCrash ? .crash : .exit, status: end.status)
      }
    }
    let recorded = exits.map(\.time)
    exits += (ofCompose + [inspected].compactMap(\.self)).filter { stop in
      !recorded.contains { time in abs(time - stop.time) <= OutagePolicy.lag }
    }
    return exits
  }

  func crashes(in span: Span) -> [Stop] {
    stops.filter { stop in stop.kind == .crash && span.contains(stop.time) }
  }

  func isLooping(in span: Span) -> Bool {
    crashes(in: span).count > 1
      || loops.contains { loop in 2 * loop.shared(with: span) >= loop.length }
  }
}

extension Burst {
  /// The only two of its times that are known.
  var ends: [Double] { first.time == nil ? [] : [first.clock, last.clock] }
}
