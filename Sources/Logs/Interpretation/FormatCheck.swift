package import Rules

extension RuleIndex {
  /// The examples of formats whose events do not have the values that they state.
  package var formatProblems: [PatternProblem] {
    var problems: [PatternProblem] = []
    for format in formats {
      for example in format.examples {
        let interpreter = TextInterpreter(self)
        let fields = example.lines.map { interpreter.summary(of: $0) }.last?.fields ?? []
        for (name, wanted) in example.values {
          let found = fields.first { $0.name == name }?.value ?? "none"
          if found == wanted || Double(found) ?? .nan == Double(wanted) { continue }
          let message = "this example gives \(name): \(found), and not \(wanted)"
          problems.append(format.file.problem(example.line, message))
        }
      }
    }
    return problems
  }
}
