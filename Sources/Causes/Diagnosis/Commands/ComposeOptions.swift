package import StackModel

extension ComposeInvocation {
  /// The first word of a call: a verb of `docker`, or a program of its own.
  package var verb: String { program == .podman ? "podman-compose" : "compose" }

  /// The options between `docker compose` and its verb; nil if a value is unsafe in a command.
  ///
  /// The files are always named, since compose would add an override file that it finds.
  ///
  /// - Parameter isAbsolute: Whether they must work in any folder, not only in the project's.
  /// - Returns: The options, each followed by its value.
  package func options(isAbsolute: Bool = false) -> [String]? {
    func path(_ file: String) -> String { isAbsolute ? absolute(file) : file }
    var pairs: [(option: String, value: String)] = []
    if let project, ShellWord.isPlain(project) { pairs.append(("-p", project)) }
    // Compose takes the folder of the first file; podman-compose has no option for another.
    if files.first?.contains("/") == true, !folder.isEmpty, program != .podman {
      pairs.append(("--project-directory", isAbsolute ? folder : "."))
    }
    pairs += files.map { ("-f", path($0)) }
    pairs += (environmentFiles ?? []).map { ("--env-file", path($0)) }
    pairs += profiles.map { ("--profile", $0) }
    guard pairs.allSatisfy({ ShellWord.isSafe($0.value) }) else { return nil }
    return (hasOldNames ? ["--compatibility"] : [])
      + pairs.flatMap { [$0.option, $0.value] }
  }
}

extension Deployment {
  /// The arguments before a compose subcommand for the whole project; empty if one is unsafe,
  /// and at a site without files.
  package var compose: [String] { compose(for: nil) }

  /// The same for one service.
  package func compose(for service: DeployedService?) -> [String] {
    guard site.hasFiles else { return [] }
    return invocation(of: service).options().map { ["docker", "compose"] + $0 } ?? []
  }
}
