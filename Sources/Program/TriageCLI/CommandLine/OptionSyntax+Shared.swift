/// The options that several commands have.
extension OptionSyntax {
  static let envFile: OptionSyntax = OptionSyntax(
    name: "--env-file", value: .file,
    summary: "read the project's variables from FILE instead of .env", isRepeatable: true)

  static let keyFile: OptionSyntax = OptionSyntax(
    name: "--key-file", value: .file,
    summary: "read the API key or OIDC token from FILE (default: use $WEAVIATE_API_KEY)")

  static let noContainerKey: OptionSyntax = OptionSyntax(
    name: "--no-container-key",
    summary: "do not take the API key of a Weaviate node from its container")

  static let patternFolders: OptionSyntax = OptionSyntax(
    name: "--patterns", value: .folder,
    summary: "add a folder of patterns; they replace patterns with the same ID", isRepeatable: true)

  static let patterns: OptionSyntax = OptionSyntax(
    name: "--patterns", value: .folder,
    summary: "add signatures and causes; later folders override earlier ones", isRepeatable: true)

  static let exec: OptionSyntax = OptionSyntax(
    name: "--exec",
    summary: "let checks run read-only commands in containers, and ask databases about locks")

  static let ignore: OptionSyntax = OptionSyntax(
    name: "--ignore", value: .text("ID[@SERVICE]"),
    summary: "accept a known finding or cause, in all services or in one", isRepeatable: true)

  static let noRemember: OptionSyntax = OptionSyntax(
    name: "--no-remember",
    summary: "do not save or use known good configurations and earlier incidents")

  static let noWait: OptionSyntax = OptionSyntax(
    name: "--no-wait", summary: "do not wait up to 15 seconds for services that are starting")

  static let confirmation: OptionSyntax = OptionSyntax(
    name: "--yes", summary: "make the changes (default: only show what would be done)")

  static let caFile: OptionSyntax = OptionSyntax(
    name: "--ca-file", value: .file, summary: "CA certificates to trust for HTTPS")

  static let responseTimeout: OptionSyntax = OptionSyntax(
    name: "--timeout", value: .seconds(0.1...120), summary: "time limit for each response")

  static let outputWidth: OptionSyntax = OptionSyntax(
    name: "--width", value: .integer("COLUMNS", 40...1000),
    summary: "output width (default: terminal width, or 80)")

  static let brief: OptionSyntax = OptionSyntax(
    name: "--brief", summary: "show three lines for each fault")

  static let verbose: OptionSyntax = OptionSyntax(
    name: "--verbose", summary: "show all evidence, every step of a fix, and the inputs")

  static let reportWidth: OptionSyntax = OptionSyntax(
    name: "--width", value: .integer("COLUMNS", 40...1000),
    summary: "width of the terminal report (default: terminal width, or 80)")

  static let unredactedReport: OptionSyntax = OptionSyntax(
    name: "--no-redact", summary: "do not hide passwords and keys in the report")

  static let redactAddresses: OptionSyntax = OptionSyntax(
    name: "--redact-addresses", summary: "hide public IP addresses in terminal and JSON output too")

  static let redactionMap: OptionSyntax = OptionSyntax(
    name: "--redaction-map", value: .file,
    summary: "save each placeholder and its real value in a new file only you can read")

  static let projectName: OptionSyntax = OptionSyntax(
    name: "--project-name", short: "p", value: .text("NAME"),
    summary: "the compose project of this name")

  static let project: OptionSyntax = OptionSyntax(
    name: "--project", value: .text("NAME"), summary: "the same as --project-name")

  static let profile: OptionSyntax = OptionSyntax(
    name: "--profile", value: .text("NAME"), summary: "treat this profile as active",
    isRepeatable: true)
}
