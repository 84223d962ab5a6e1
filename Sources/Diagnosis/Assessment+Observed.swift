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
