import Basics
package import Diagnosis
import Findings
package import StackModel

extension FileCorrection {
  /// The correction that writes a draft; nil if that changes no file.
  package init?(_ draft: EnvironmentDraft, _ facts: SetupFacts, in stack: Stack) {
    let drafted = draft.files
    guard !drafted.isEmpty else { return nil }
    let paths = drafted.keys.sorted()
    let created = paths.filter { path in stack.files.readFile?(path) == nil }
    let templates = created.compactMap { path in facts.templates[path] }.distinct()
    let filled = draft.filled.distinct().listed(max: 8)
    if created.isEmpty {
      self.init("Add \(filled) to \(paths.listed(max: 3))")
    } else {
      self.init("Create \(created.listed(max: 3))")
      if !templates.isEmpty { action += " from \(templates.listed(max: 3))" }
      if !draft.filled.isEmpty { action += ", with \(filled) for this stack" }
    }
    if !draft.leftToUser.isEmpty {
      action += "; left to you: \(draft.leftToUser.distinct().listed(max: 12))"
    }
    files = drafted
    needsBuild = false
    setsFirstLogin = !created.isEmpty || !draft.generated.isEmpty
    if !draft.generated.isEmpty {
      caution =
        "fix --apply generates \(draft.generated.listed(max: 4)). Keep the file, since it has the only copy."
    }
    if !draft.possiblyReplaced.isEmpty {
      caution? +=
        " If \(draft.possiblyReplaced.listed(max: 4)) had a value before, restore that instead: "
        + "a new key cannot read data that was signed or encrypted with the old one."
    }
    guard !draft.blocking.isEmpty else {
      // The report of a log has no command for it, and leaves out a diff with a password.
      if facts.servicesWithoutData == nil { action += ". logtriage fix --apply writes it" }
      return
    }
    let task = "Set \(draft.blocking.distinct().listed(max: 8)) there"
    let servers = draft.serversWithLogin.distinct().listed(max: 3)
    if draft.serversWithLogin.isEmpty {
      remainingTask = task
    } else if facts.servicesWithoutData == nil {
      remainingTask =
        "\(task), or run logtriage fix --apply, which generates a login if \(servers) has no data yet"
    } else {
      remainingTask = "\(task) as at the first start of \(servers), which may have data"
    }
  }
}

extension Remedy {
  /// The remedy with a new secret for each mark in the env files that it sets up.
  package var withGeneratedSecrets: Remedy {
    guard effect.setsFirstLogin else { return self }
    var remedy = self
    for (index, bytes) in GeneratedSecret.filling(files.map(\.after)).enumerated() {
      remedy.files[index].after = bytes
    }
    return remedy
  }

  /// A change by hand, and the builds and restarts that bring it into effect.
  package init(
    _ task: String, thenRenewing services: [String], building built: [String], in stack: Deployment
  ) {
    self.init([Step(task)] + Self.renewing(services, building: built, in: stack))
  }

  private static func renewing(_ services: [String], building built: [String], in stack: Deployment)
    -> [Step]
  {
    func steps(_ verb: String, _ action: ContainerOperation.Action, _ names: [String]) -> [Step] {
      let operations = names.map { name in stack.operation(action, on: name) }
      return names.isEmpty ? [] : [Step("\(verb) \(Phrase.list(names))", operations: operations)]
    }
    return steps("Build and recreate", .recreate(.built), built)
      + steps("Restart", .restart, services.filter { name in !built.contains(name) })
  }

  /// Copies the template of a file that some services miss.
  package init(creating file: SetupFacts.AbsentFile, for services: [String], in stack: Deployment) {
    let copy = ShellWord.line(["cp", "-n", "./" + file.template, "./" + file.path])
    var steps = [Step("Create \(file.path) from \(file.template)", command: copy)]
    if file.hasPlaceholders {
      steps.append(Step("Replace its placeholders, such as those for passwords, with your values"))
    }
    if file.isIgnoredByBuild {
      steps.append(
        Step("Mount it at \(file.loggedPath), since .dockerignore keeps it out of the image"))
    }
    let isInImage = !file.isMounted && !file.isIgnoredByBuild
    self.init(
      steps + Self.renewing(services, building: file.isMounted ? [] : services, in: stack),
      danger: isInImage && file.hasPlaceholders
        ? "The build copies \(file.path), so whoever gets the image can read its secrets." : nil)
  }

  /// Writes the migration for a changed model, and runs it; nil if the project has that migration.
  package init?(
    writing migration: SetupFacts.Migration, of service: String, isMounted: Bool,
    isRunning: Bool, in stack: Deployment
  ) {
    guard let model = migration.changedModel, let writing = migration.writingWords else {
      return nil
    }
    func command(_ words: [String]) -> String? {
      let run = (stack[service] ?? DeployedService(service)).composeRun + ["--entrypoint"]
      return stack.compose.isEmpty
        ? nil
        : ShellWord.line(stack.compose + run + words.prefix(1) + [service] + words.dropFirst())
    }
    // A file that is written in a container without a mount is lost with that container.
    let write =
      isMounted
      ? [Step("Write the migration for \(model)", command: command(writing))]
      : [
        Step(
          "Write the migration for \(model): run \(writing.joined(separator: " ")) in your checkout"
        )
      ]
        + Self.renewing([service], building: [service], in: stack)
    var run = Step("Read the new migration, and run it", command: command(migration.words))
    // As a third step, the start would keep a report from showing any of the commands.
    if !isRunning {
      run.task = "Read the new migration, run it, and start \(service)"
      if let migrate = run.command, let start = ShellWord.line(stack.compose + ["start", service]) {
        run.command = migrate + "\n" + start
      }
    }
    self.init(
      write + [run],
      danger: "A generated migration may drop a renamed column with its data. Read it first.")
  }

  /// Runs a project's migration in a service, or gives its file of SQL to that service's database.
  package init(
    _ migration: SetupFacts.Migration, of service: String, database: String?, isRunning: Bool,
    in stack: Deployment
  ) {
    let task =
      "Create the tables with \(migration.words.isEmpty ? "" : "the command from ")\(migration.source)"
    var step: Step
    if migration.words.isEmpty {
      let client = database.flatMap { name in
        StepScope(stack: stack, services: [name]).command("{sql}")
      }
      step = Step(task)
      if let client, let file = ShellWord.quoted(migration.source) {
        step.command = "\(client) < \(file)"
      }
    } else if isRunning {
      step = Step(task, operations: [stack.operation(.run(migration.words), on: service)])
    } else {
      let run =
        (stack[service] ?? DeployedService(service)).composeRun + [
          "--entrypoint", migration.words[0], service,
        ]
      step = Step(
        task,
        command: stack.compose.isEmpty
          ? nil : ShellWord.line(stack.compose + run + migration.words.dropFirst()))
    }
    let start = Step("Start \(service)", operations: [stack.operation(.start, on: service)])
    self.init(isRunning ? [step] : [step, start])
    if migration.deletesData {
      let warning =
        "\(migration.source) also deletes tables or rows. Run it only on a database without data that you need."
      effect.add(RemedyEffect.Concern(warning, kind: .irreversible))
    } else {
      effect.add(
        RemedyEffect.Concern(
          "If this database should have data, check its name and volume and back it up first."))
      isApplicable = step.kind == .automatic
    }
  }
}
