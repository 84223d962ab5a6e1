import Basics

/// Follows the instructions of a Dockerfile, and keeps track of variables, folder and user.
struct StageReader {
  private(set) var stages: [Stage] = []
  private let escape: Character
  /// The values of `--build-arg`.
  private let givenArguments: [String: String]
  /// The arguments before the first `FROM`.
  private var globalArguments: [String: String] = [:]
  /// The arguments that each stage has declared or inherited.
  private var stageArguments: [[String: String]] = []

  private static let maxVariables = 256
  private static let maxStages = 64
  private static let platformArguments = [
    "TARGETPLATFORM", "TARGETOS", "TARGETARCH", "TARGETVARIANT", "BUILDPLATFORM", "BUILDOS",
    "BUILDARCH", "BUILDVARIANT",
  ]

  init(_ dockerfile: Dockerfile, arguments: [String: String]) {
    escape = dockerfile.escape
    givenArguments = arguments
    // The builder sets these, so their values are unknown and no default applies.
    for name in Self.platformArguments { globalArguments[name] = "${}" }
    let stageCount = dockerfile.instructions.count { instruction in instruction.keyword == "FROM" }
    guard stageCount <= Self.maxStages else { return }
    for instruction in dockerfile.instructions {
      let lexer = WordLexer(escape: escape, variables: globalArguments)
      if instruction.keyword == "FROM" {
        beginStage(instruction, words: lexer.words(of: instruction))
      } else if let index = stages.indices.last {
        add(instruction, toStage: index)
      } else if instruction.keyword == "ARG" {
        for (name, value) in lexer.assignments(of: instruction) {
          globalArguments[name] = givenArguments[name] ?? value ?? globalArguments[name]
        }
      }
    }
  }

  private mutating func beginStage(_ instruction: Instruction, words: [String]) {
    let image = words.first ?? ""
    let parent = stages.last { stage in stage.name == image.lowercased() }
    let base = parent?.base ?? BaseImage(image)
    var stage = Stage(
      index: stages.count, name: words.dropFirst(2).first?.lowercased(), parent: parent?.index,
      base: base, process: parent?.process ?? ProcessSettings(workingFolder: base.workingFolder))
    stage.steps = [
      Step(instruction: instruction, stage: stage.index, process: stage.process, words: words)
    ]
    stages.append(stage)
    stageArguments.append(parent.map { parent in stageArguments[parent.index] } ?? [:])
  }

  private mutating func add(_ instruction: Instruction, toStage index: Int) {
    var process = stages[index].process
    let variables = stageArguments[index].merging(process.environment) { _, variable in variable }
    let lexer = WordLexer(escape: escape, variables: variables)
    var assignments: ArraySlice<(name: String, value: String?)> {
      lexer.assignments(of: instruction).prefix(max(0, Self.maxVariables - variables.count))
    }
    var step = Step(instruction: instruction, stage: index, process: process)
    switch instruction.keyword {
    case "ARG":
      for (name, value) in assignments {
        stageArguments[index][name] = givenArguments[name] ?? value ?? globalArguments[name]
      }
    case "ENV":
      for (name, value) in assignments {
        process.environment[name] = value
        step.words.append("\(name)=\(value ?? "")")
      }
    case "WORKDIR":
      process.workingFolder = ImagePath.absolute(
        lexer.expanded(instruction.arguments), in: process.workingFolder)
    case "USER": process.user = lexer.expanded(instruction.arguments)
    case "COPY", "ADD":
      step.words = lexer.words(of: instruction)
      step.copy = Copy(step, lexer)
    case "RUN", "CMD", "ENTRYPOINT":
      let script = ([instruction.arguments] + instruction.heredocs).joined(separator: "\n")
      step.words = script.split(whereSeparator: " \t\n;&|()\"',[]".contains).map(String.init)
    default: break
    }
    stages[index].steps.append(step)
    stages[index].process = process
  }
}
