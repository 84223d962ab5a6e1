import Analysis
import JSON

/// The protocol of Docker CLI plugins, for when the program is started as `docker-triage`.
enum DockerPlugin {
  /// The result of translating a command line.
  enum Call {
    /// The arguments of an ordinary `logtriage` command line.
    case arguments([String])
    /// The response, where no command has to run.
    case outcome(CommandLineProgram.Outcome)
  }

  /// Translates what the Docker CLI passes to a plugin; other command lines stay as they are.
  ///
  /// - Parameter words: The name that the program was started by, and its arguments.
  /// - Returns: The arguments to run, or the response for Docker.
  static func call(_ words: [String]) -> Call {
    let arguments = Array(words.dropFirst())
    guard words.first?.split(separator: "/").last == "docker-triage" else {
      return .arguments(arguments)
    }
    if arguments == ["docker-cli-plugin-metadata"] { return .outcome((metadata, "", 0)) }
    if arguments == ["help", "triage"] { return .arguments(["--help"]) }
    if arguments.first == "triage" { return .arguments(Array(arguments.dropFirst())) }
    // Ignoring `--context` or `--host` would analyse another engine than the one that was meant.
    let message = "docker triage takes no docker options; set DOCKER_HOST or DOCKER_CONTEXT instead"
    return .outcome(ExitStatus.usage.error(message))
  }

  private static let metadata =
    JSONOutput.members([
      "SchemaVersion": "0.1.0", "Vendor": "logtriage", "Version": .string(Release.version),
      "ShortDescription": "Find what is broken in a stack, why, and how to fix it",
    ]).line + "\n"
}
