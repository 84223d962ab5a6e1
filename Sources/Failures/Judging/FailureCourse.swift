import Findings
package import YAML

/// What went wrong in a stack by its logs: for each service the decisive line, and which of them
/// only follow from another one's fault.
package struct FailureCourse: Sendable {
  /// The most important first.
  package private(set) var failures: [ServiceFailure] = []
  /// Services whose log shows that they serve, with nothing wrong since.
  package private(set) var serving: Set<String> = []
  let titles: [FailureClass: String]
  /// The first line of each start, of services that start again and again.
  private(set) var loops: [String: SpokenLine] = [:]
  /// The last line of each service that shows it to serve.
  private(set) var ready: [String: SpokenLine] = [:]

  /// Judges what services said; nothing is read where none said anything suspicious.
  package init(_ services: [ServiceSpeech], knowledge deferred: Deferred<FailureKnowledge>) {
    guard
      services.contains(where: {
        !$0.tally.suspects.isEmpty || !$0.tally.readyLines.isEmpty || !$0.tally.ends.isEmpty
      })
    else {
      titles = [:]
      return
    }
    let knowledge = deferred.value
    titles = knowledge.titles
    let likeness = Deferred { knowledge.likeness }
    for speech in services {
      let judge = LineJudge(
        knowledge: knowledge, likeness: likeness, products: knowledge.products(of: speech),
        images: Array(speech.images))
      let course = LogCourse(speech, judge)
      ready[speech.service] = course.ready
      loops[speech.service] = course.loop
      if course.isServing { serving.insert(speech.service) }
      if let failure = course.failure { failures.append(failure) }
    }
    failures = FailureRelations(failures, services, ready: ready).related
    failures.sort { left, right in
      let (one, other) = (Self.rank(left), Self.rank(right))
      return one == other ? left.service < right.service : one > other
    }
  }

  private static func rank(_ failure: ServiceFailure) -> Double {
    LineChoice.rank(failure.line) + (failure.follows == nil ? 20 : 0)
      + (failure.holds ? 100 : 0)
  }
}

extension FailureKnowledge {
  /// All known messages, for lines that are none of them.
  var likeness: Likeness {
    var texts: [(String, FailureClass)] = []
    for (number, meaning) in meanings.enumerated() {
      switch meaning {
      case .failure(let failureClass, isHint: false): texts.append((wordings[number], failureClass))
      case .refusal(let product, let place):
        texts.append((wordings[number], products[product].refusals[place].failureClass))
      default: break
      }
    }
    return Likeness(texts)
  }
}
