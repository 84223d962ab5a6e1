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
    let (environment, key, usesKeys) = (source.environment, source.bearer, source.usesContainerKeys)
    guard MemoryStore.active(environment) != nil else { return }
    Threads.detach { [program = source.program] in
      Poller.sleep(seconds: seconds.first)
      while true {
        let listed = ListedContainer.list((try? program.query(.list(ContainerChoice()))) ?? [])
        let names = Set(listed.filter { $0.status == "running" }.compactMap(\.project))
        for name in names.filter({ $0 == project ?? $0 }).sorted().prefix(maxProjects) {
          guard var stack = try? RunningStack(named: name, environment) else { continue }
          stack.logLimit = 1 << 20
          _ = try? knowledge.analyze(
            [.collected(stack.using(key: key, usesContainerKeys: usesKeys).collect())],
            AnalysisOptions(), product: WeaviateAnalyzer())
        }
        Poller.sleep(seconds: seconds.later)
      }
    }
  }
}
