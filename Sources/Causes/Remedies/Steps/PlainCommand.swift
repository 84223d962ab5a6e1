/// A rule's command of Compose, as the template of the same command for a container of `docker run`.
enum PlainCommand: Equatable {
  case template(String)
  /// The command makes a new container, for which only the user knows all options.
  case newContainer

  /// The word that stands for the variables and networks, which a second container does not inherit.
  static let ownOptions: String = "OPTIONS"

  /// Nil for any other text than `{compose} VERB OPTIONS {service} ARGUMENTS`.
  init?(_ written: String) {
    let words = written.split(separator: " ").map(String.init)
    guard words.first == "{compose}", let service = words.firstIndex(of: "{service}"), service > 1
    else { return nil }
    let options = words[2..<service].filter { word in !["--no-deps", "-T"].contains(word) }
    let start: [String]
    switch words[1] {
    case "up":
      self = .newContainer
      return
    case "exec": start = ["exec", "-it"] + options + ["{container}"]
    case "run":
      // A tool in place of the entry point needs only the files.
      let settings = options.contains("--entrypoint") ? [] : ["-it", Self.ownOptions]
      start = ["run"] + options + ["--volumes-from", "{container}"] + settings + ["{image}"]
    default: start = [words[1]] + options + ["{container}"]
    }
    self = .template((["docker"] + start + words[(service + 1)...]).joined(separator: " "))
  }
}
