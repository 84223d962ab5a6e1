import Basics
import Findings

/// What is worth saying about a service beside its state, as phrases that follow its name.
struct ServiceNotes {
  let facts: ServiceFacts

  private static let maxNotes = 2

  var all: [String] { notedErrors.map(Self.note) + healthCheck + stop }

  /// The places in the code that the notes name.
  var places: [String] { notedErrors.compactMap(\.symptom.place) }

  /// Fresh failures first, then the errors that the service works in spite of.
  private var notedErrors: [SymptomFacts] {
    let errors = zip(facts.symptomFacts, facts.decisions).filter { symptom, decision in
      symptom.symptom.level >= .error && !symptom.symptom.endedWithOutage
        && [.minor, .background].contains(decision.status)
    }
    let lines = errors.filter {
      $0.symptom.kind == .line && $1.rule != SymptomTable.healthCheckRule
    }
    let tail = lines.filter { $1.status == .minor && !$0.symptom.isRoutine && $0.recordsSince < 2 }
    let series = lines.filter { $1.status == .background && $0.cadence != nil }
    let fresh = errors.map(\.0).filter(Self.isFreshFailure)
    // The exception says more than the status of the request that it ended.
    let exceptions = fresh.filter { $0.symptom.kind == .line }
    let failures = [exceptions, fresh, loneRequest].first { !$0.isEmpty } ?? []
    let noted = (failures + (series + tail).map(\.0)).distinct(by: \.symptom.last.record)
    return Array(noted.prefix(Self.maxNotes))
  }

  /// The error that the service's own health check causes, with a check that does not.
  private var healthCheck: [String] {
    zip(facts.timeline.symptoms, facts.decisions)
      .filter { $0.level > .note && $1.rule == SymptomTable.healthCheckRule }.prefix(1).map {
        symptom, _ in
        let better = symptom.betterCheck ?? "a check that it accepts"
        return "logs an error at each health check (use \(better)): \(symptom.text)"
      }
  }

  private var stop: [String] {
    facts.endsWithStop && !facts.isDown ? ["was stopped at the end of its log"] : []
  }

  /// A fresh server error among successes, unless a start came with it or after it.
  private var loneRequest: [SymptomFacts] {
    guard let request = facts.timeline.log.lastServerError, !request.endedWithOutage,
      !facts.hasCrashed, !facts.has(.current)
    else { return [] }
    let lone = SymptomFacts(request, of: facts.timeline, in: facts.stack, hasCrashed: false)
    let sinceStart = lone.seconds(from: facts.stack.lastStart, to: request.last.time)
    return sinceStart ?? .infinity > HealthPolicy.sameEvent && Self.isFreshFailure(lone)
      ? [lone] : []
  }

  /// Whether it is a failed request or an exception of the last minutes.
  private static func isFreshFailure(_ facts: SymptomFacts) -> Bool {
    let symptom = facts.symptom
    let isFailure =
      symptom.kind == .failedRequests
      || !symptom.isRoutine && (symptom.isException || facts.requestsBeside != nil)
    return isFailure
      && facts.secondsSince.map { $0 < HealthPolicy.freshTime } ?? !facts.isFarBack
  }

  /// Describes an error: `logs an error about every 6 s: could not send statistics`.
  private static func note(_ facts: SymptomFacts) -> String {
    let symptom = facts.symptom
    let what =
      if symptom.kind == .failedRequests {
        "has logged \(symptom.counting("failed " + facts.service.activity.unit.rawValue)) lately"
      } else if (1..<HealthPolicy.minRepeats).contains(facts.cadence?.attempts ?? 0),
        symptom.recent.count == symptom.count
      {
        // Several lines at one or two moments have no rate.
        "has logged an error \(symptom.count) times"
      } else if let gap = facts.cadence?.meanGap {
        facts.hasStopped
          ? "logged an error \(symptom.count) times, and no longer logs it"
          : "logs an error about every \(duration(gap))"
      } else {
        "has logged an error lately"
      }
    return "\(what): \(symptom.text)" + (symptom.place.map { " (\($0))" } ?? "")
  }

  private static func duration(_ seconds: Double) -> String {
    let whole = max(1, Int(seconds.rounded()))
    return whole < 120 ? "\(whole) s" : whole < 7200 ? "\(whole / 60) min" : "\(whole / 3600) h"
  }
}
