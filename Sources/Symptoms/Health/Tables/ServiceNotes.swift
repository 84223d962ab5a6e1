import Findings

/// What is worth saying about a service beside its state, as phrases that follow its name.
struct ServiceNotes {
  let facts: ServiceFacts

  var all: [String] { healthCheck + stop }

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
}
