package import Analysis
import Docker
import Findings
package import Intake
package import Live
import WeaviateTriage

/// The running containers that `analyze` reads when no file is named.
package struct RunningStack {
  private var source: LiveEvidence
  private let project: ProjectChoice?
  private let names: [String]
  /// What messages call the stack.
  private let title: String
  /// The folders from which the named containers were started, each with a closing slash.
  package private(set) var composeFolders: [String] = []
  /// Whether checks may run read-only programs inside containers.
  package var allowsExec = false
  /// The time limit for the checks of all containers.
  package var checkSeconds: Double = StackChecker.usualSeconds
  /// Whether a project without containers is described too, instead of being an error.
  package var acceptsUnstarted = false
  /// Whether named containers without files bring the peers that their settings name.
  package var bringsPeers: Bool = true

  /// Whether the logs are left to be streamed whole, and nothing is checked.
  package var isForViewing: Bool = false

  /// The filter of the report, whose period is read however long the logs are.
  package var selection: LineSelection?

  /// The size limit of each log in bytes; the newest lines are kept.
  var logLimit: Int = 32 << 20

  /// The stack of a compose project; with a service that has containers, only those.
  package init(_ project: ProjectChoice, _ environment: [String: String]) {
    source = Self.source(environment)
    (self.project, composeFolders) = (project, [project.folder + "/"])
    title = project.service ?? project.folder
    let listed = project.service == nil ? [] : (try? source.program.containers()) ?? []
    let name = listed.isEmpty ? nil : project.name(among: listed, environment)
    names = listed.filter { $0.project == name && name != nil && $0.service == project.service }
      .map(\.name)
  }

  /// The containers that some names or ids, services or projects mean; nil unless each has one.
  ///
  /// - Throws: Why the engine cannot list them.
  package init?(named words: [String], _ environment: [String: String]) throws(DockerProgram
    .Failure)
  {
    source = Self.source(environment)
    (project, title) = (nil, words.joined(separator: " "))
    let listed = try source.program.containers()
    let matches = words.map { word in
      listed.filter { container in
        [container.name, container.service, container.project].contains(word)
          || word.utf8.count >= 12 && container.id.hasPrefix(word)
      }
    }
    let matching = matches.contains(where: \.isEmpty) ? [] : Array(matches.joined())
    names = matching.map(\.name)
    composeFolders = Set(matching.compactMap(\.folder)).sorted().map { $0 + "/" }
    guard !names.isEmpty else { return nil }
  }

  /// The same stack, with the API keys that the options choose.
  package func using(key: String?, usesContainerKeys: Bool) -> RunningStack {
    var stack = self
    (stack.source.bearer, stack.source.usesContainerKeys) = (key, usesContainerKeys)
    return stack
  }

  private static func source(_ environment: [String: String]) -> LiveEvidence {
    var source = LiveEvidence(environment: environment)
    source.bearer = environment["WEAVIATE_API_KEY"] ?? environment["WEAVIATE_TOKEN"]
    return source
  }

  /// Collects the evidence in memory; with `knowledge`, logs are analysed while they arrive.
  package func collect(
    analysingBy knowledge: Background<TriageKnowledge>? = nil,
    progress: @escaping @Sendable (String) -> Void = { _ in }
  ) throws(DockerProgram.Failure) -> CollectedStack {
    // The report hides secrets; the members are for this process alone.
    var collection = SupportBundle(
      source, choice: ContainerChoice(), project: project, names: names, since: nil,
      logLimit: logLimit, isRedacted: false)
    (collection.allowsExec, collection.checkSeconds) = (allowsExec, checkSeconds)
    (collection.knowledge, collection.bringsPeers) = (knowledge, bringsPeers)
    (collection.acceptsUnstarted, collection.isTemporary) = (acceptsUnstarted, true)
    collection.isForViewing = isForViewing
    if let selection, selection.hasTimes {
      let chosen = ChosenLogs(selection, [], names: [:])
      collection.period = (chosen.since, chosen.until)
    }
    try collection.read(progress: progress)
    var stack = CollectedStack(
      name: title, members: collection.members, problems: collection.problems)
    stack.project = collection.sourceFolder
    stack.formerTexts = collection.privateTexts
    if let viewed = collection.viewed {
      (stack.formerTexts, stack.formerSecrets) = (viewed.formerTexts, viewed.formerSecrets)
      stack.gaps = viewed.gaps
      stack.mountedLogs = viewed.logFiles.readablePaths
    }
    if let memory = collection.memory {
      stack.formerTexts += memory.formerTexts
      stack.formerSecrets = memory.formerSecrets
      stack.remember = { memory.remember($0, failing: $1, isWell: $2) }
    }
    return stack
  }
}

extension LiveEvidence {
  /// Analyses a project with its folder and its newest lines; nil if the engine does not have it.
  package func analysis(ofProject name: String, _ knowledge: TriageKnowledge) -> BundleReading? {
    guard var stack = try? RunningStack(named: [name], environment) else { return nil }
    stack.logLimit = 1 << 20
    var reading = try? knowledge.analyze(
      [.collected(stack.using(key: bearer, usesContainerKeys: usesContainerKeys).collect())],
      AnalysisOptions(), product: WeaviateAnalyzer())
    reading?.keepIncidents(environment)
    return reading
  }
}
