import Findings

/// Lays folders of patterns over each other.
///
/// A signature or cause replaces the earlier one of its id. A file replaces the facts, and the rules
/// without an id, of the earlier file at its path. A project's folder only adds.
struct RuleLayers {
  private(set) var files: [String: RuleFile] = [:]
  private(set) var signatures: [String: CompiledSignature] = [:]
  private(set) var causes: [String: PatternFile] = [:]
  /// The rules of replaced product files that hold for any program, without their advice.
  private(set) var inherited: [Rule] = []
  /// Those of later folders come last, and so correct the earlier ones.
  private(set) var formats: [LogFormat] = []
  private(set) var problems: [PatternProblem] = []
  private(set) var replacements: [String] = []
  private(set) var projectIDs: Set<String> = []

  mutating func add(_ folder: PatternFolder) {
    problems += folder.problems
    signatures.reserveCapacity(folder.ruleFiles.reduce(0) { $0 + $1.signatures.count })
    var ids: Set<String> = []
    for file in folder.ruleFiles {
      let key = folder.isOfProject ? "project/" + file.file.path : file.id
      let replaced = files.updateValue(file, forKey: key)
      if let replaced { noteReplacement(of: replaced, by: file) }
      formats += file.formats
      for rule in file.signatures {
        if !ids.insert(rule.id).inserted {
          problems.append(rule.problem("id: \(rule.id) stands twice"))
        } else if folder.isOfProject, signatures[rule.id] != nil {
          problems.append(rule.problem(Self.onlyAdds(rule.id)))
        } else {
          let earlier = signatures.updateValue(CompiledSignature(rule), forKey: rule.id)?.signature
          if let earlier, earlier.file != replaced?.file.path {
            replacements.append("\(rule.file) replaces \(earlier.id) of \(earlier.file)")
          }
          if folder.isOfProject { projectIDs.insert(rule.id) }
        }
      }
      // Facts and rules with a role act through the finding and the cause of a class.
      if folder.isOfProject, file.product != nil || !file.messages.isEmpty {
        projectIDs.formUnion(FailureClass.allCases.map { "failure/\($0.rawValue)" })
      }
    }
    for cause in folder.causes { add(cause: cause, isOfProject: folder.isOfProject) }
  }

  private mutating func add(cause: PatternFile, isOfProject: Bool) {
    if let earlier = causes[cause.id] {
      guard !isOfProject else { return problems.append(cause.problem(1, Self.onlyAdds(cause.id))) }
      replacements.append("\(cause.path) replaces \(earlier.path)")
    }
    causes[cause.id] = cause
    if isOfProject { projectIDs.insert(cause.id) }
  }

  private mutating func noteReplacement(of earlier: RuleFile, by file: RuleFile) {
    replacements.append("\(file.file.path) replaces \(earlier.file.path)")
    formats.removeAll { $0.file.path == earlier.file.path }
    guard earlier.product != nil else { return }
    let kept = Set(file.messageRules.filter(\.isGeneral).flatMap(\.match))
    for var rule in earlier.messageRules where rule.isGeneral && !kept.isSuperset(of: rule.match) {
      (rule.product, rule.object, rule.meaning, rule.fix) = ("", nil, nil, nil)
      rule.check = nil
      inherited.append(rule)
    }
  }

  private static func onlyAdds(_ id: String) -> String {
    "not used: \(id) exists already, and only a folder given with --patterns may replace it"
  }
}
