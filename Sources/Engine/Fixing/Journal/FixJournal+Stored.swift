import Essentials

extension FixJournal.Entry {
  /// Reads a stored entry; one that has only commands gets its targets from them.
  ///
  /// Any word of the commands may be a service. The review skips those that have no container.
  init?(stored data: Data) {
    guard let entry = try? JSONDecoder().decode(Self.self, from: data) else { return nil }
    self = entry
    guard targets == nil else { return }
    let words = Set(commands.flatMap { command in command.split(separator: " ") })
    targets = words.sorted().map { word in
      Target(service: String(word), isRecreated: words.contains("up"), providers: [])
    }
  }
}
