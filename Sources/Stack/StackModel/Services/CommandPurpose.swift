import BuiltInPatterns
import ComposeFile

extension ComposeService {
  private static let taskWords = Set(BuiltInPatterns.words("command/task-words"))

  /// Whether the command is a one-off task and starts no server: `python manage.py migrate`.
  package var looksOneShot: Bool {
    let all = (command?.value ?? []).flatMap {
      $0.split(whereSeparator: { " ;&".contains($0) }).map(String.init)
    }
    guard let first = all.first else { return false }
    if ["true", "echo", "date", "ls"].contains(first) { return true }
    let serverWords: Set<String> = Set(BuiltInPatterns.words("command/server-words"))
    return all.contains(where: Self.taskWords.contains) && serverWords.isDisjoint(with: all)
  }

  /// Whether the container only offers a shell or idles: `sleep infinity`.
  package var isPlainShell: Bool {
    let words = commandWords
    guard let first = words.first?.split(separator: "/").last else { return false }
    if ["sleep", "tail"].contains(first) { return true }
    return ["sh", "bash", "ash", "zsh"].contains(first)
      && words.dropFirst().allSatisfy { ["-l", "-i", "-li", "-il", "--login"].contains($0) }
  }

  private static let waitCommands = BuiltInPatterns.words("command/wait-commands")

  /// Whether the program waits for its peers: `./wait-for-it.sh db:5432 -- serve`.
  package var waitsItself: Bool {
    let text = commandWords.joined(separator: " ")
    return Self.waitCommands.contains { text.contains($0) }
      || environment.contains { variable in
        let name = variable.name.uppercased()
        return name.hasPrefix("WAIT_") || name.contains("WAIT_FOR") || name.contains("WAIT_HOSTS")
      }
  }
}
