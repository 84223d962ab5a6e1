package import Analysis
import Docker
import Live
import Platform
import WeaviateTriage

/// Remembers good states during a watch, whose own analysis does not look at the project's folder.
package enum MemoryKeeper {
  private static let seconds = (first: 20.0, later: 300.0)
  private static let maxProjects = 32

  /// Analyses one project, or all, from time to time until the program ends.
  package static func start(project: String?, _ source: LiveEvidence, _ knowledge: TriageKnowledge)
  {
    guard MemoryStore.active(source.environment) != nil else { return }
    Threads.detach { [program = source.program] in
      Poller.sleep(seconds: seconds.first)
      while true {
        let listed = ListedContainer.list((try? program.query(.list(ContainerChoice()))) ?? [])
        let names = Set(listed.filter { $0.status == "running" }.compactMap(\.project))
        for name in names.filter({ $0 == project ?? $0 }).sorted().prefix(maxProjects) {
          _ = source.analysis(ofProject: name, knowledge)
        }
        Poller.sleep(seconds: seconds.later)
      }
    }
  }
}

extension LiveEvidence {
  /// Analyses a project with its folder and its newest lines; nil if the engine does not have it.
  package func analysis(ofProject name: String, _ knowledge: TriageKnowledge) -> BundleReading? {
    guard var stack = try? RunningStack(named: name, environment) else { return nil }
    stack.logLimit = 1 << 20
    return try? knowledge.analyze(
      [.collected(stack.using(key: bearer, usesContainerKeys: usesContainerKeys).collect())],
      AnalysisOptions(), product: WeaviateAnalyzer())
  }
}
