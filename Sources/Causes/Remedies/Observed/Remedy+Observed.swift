import Diagnosis
import StackModel

extension Remedy {
  /// A remedy whose first step is its title; the candidate that takes it gives it its cause.
  init(_ steps: [Step], danger: String? = nil) {
    self.init(cause: "", title: steps.first?.action ?? "", danger: danger, steps: steps)
  }

  init(_ task: String, command: String? = nil) { self.init([Step(task, command: command)]) }
}

extension Deployment {
  /// A step that restarts a service.
  func restarting(_ service: String, _ task: String? = nil) -> Remedy.Step {
    Remedy.Step(task ?? "Restart \(service)", operations: [operation(.restart, on: service)])
  }
}

extension ShellWord {
  /// A command for a folder of the project; nil if a word is unsafe.
  static func line(_ words: [String], in folder: String) -> String? {
    guard let command = line(words) else { return nil }
    guard !folder.isEmpty else { return command }
    return quoted(folder).map { quoted in "(cd \(quoted) && \(command))" }
  }
}
