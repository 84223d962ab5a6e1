package import Findings

extension CauseScore {
  /// A cause that facts about the stack show directly, so that it needs no scoring.
  package init(
    observed id: String, _ title: String, service: String?, confidence: Confidence = .confirmed,
    failureClass: FailureClass? = nil
  ) {
    self.init(
      id: id, confidence: confidence,
      probability: confidence == .confirmed ? Likelihood.confirmed : Likelihood.likely,
      title: title, explanation: "", subjects: service.map { [.service($0)] } ?? [],
      failureClass: failureClass, service: service)
  }
}

extension Risk {
  /// A difference between the project's files and its containers, with the command that ends it.
  package init(pending id: String, _ explanation: String, command: String?) {
    self.init(id: id, explanation: explanation, command: command, isPending: true)
  }
}

extension Assessment {
  /// The likely and confirmed causes of an incident; nil stands for those outside of any.
  package func acceptedCauses(of root: String?) -> [CauseScore] {
    causes.filter { $0.isAccepted && $0.incident == root }
  }

  /// The remedy of a cause; two incidents with the same cause may each have their own.
  package func remedy(of cause: CauseScore) -> Remedy? {
    let own = remedies.filter { $0.cause == cause.id }
    let position = causes.filter { $0.id == cause.id }.firstIndex(of: cause) ?? 0
    return own.dropFirst(position).first ?? own.first
  }

  /// Makes a cause the first of its incident, and drops those of the incident that it replaces.
  package mutating func lead(
    with cause: CauseScore, _ remedy: Remedy?, replacing isReplaced: (CauseScore) -> Bool
  ) {
    var rest = remedies
    var pairs = causes.map { cause -> (cause: CauseScore, remedy: Remedy?) in
      (cause, rest.firstIndex { $0.cause == cause.id }.map { rest.remove(at: $0) })
    }
    let index =
      pairs.firstIndex { $0.cause.incident == cause.incident || !$0.cause.isAccepted }
      ?? pairs.count
    pairs.removeAll { other, _ in
      other.incident == cause.incident && (!other.isAccepted || isReplaced(other))
    }
    pairs.insert((cause, remedy), at: min(index, pairs.count))
    (causes, remedies) = (pairs.map(\.cause), pairs.compactMap(\.remedy))
    (verdict, isFaultSeen, nextCheck) = (.faulty, true, nil)
    summary =
      causes.filter(\.isAccepted).prefix(2).map(\.title).joined(separator: ". Also: ") + "."
  }
}
