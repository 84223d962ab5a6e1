import Findings
import Rendering

/// The lists of options that several commands share, in the order of their help.
enum OptionGroup {
  /// Filters for log lines.
  static let lineSelection: [OptionSyntax] = [
    OptionSyntax(
      name: "--since", value: .text("TIME"),
      summary: "only log lines since TIME, such as 10m or 2h (before the last line), 14:30 "
        + "or 2026-01-02T03:04:05Z"),
    OptionSyntax(name: "--until", value: .text("TIME"), summary: "only log lines up to TIME"),
    OptionSyntax(
      name: "--service", value: .text("NAME"), summary: "only the log of this service",
      isRepeatable: true),
    OptionSyntax(
      name: "--grep", value: .text("WORDS"),
      summary: "only log lines that contain this text, ignoring case", isRepeatable: true),
  ]

  /// For the commands that list or count records.
  static let records: [OptionSyntax] =
    lineSelection + [
      OptionSyntax(
        name: "--where", value: .text("CONDITION"),
        summary:
          "only records with status>=500, duration>1s, route~cart or the like; all must hold",
        isRepeatable: true),
      .patternFolders,
      OptionSyntax(name: "--no-redact", summary: "do not hide passwords and keys"),
    ]

  /// The form of a report.
  static let report: [OptionSyntax] = [
    OptionSyntax(
      name: "--format", value: .choice("FORMAT", ReportOptions.Format.allCases.map(\.rawValue)),
      summary: "report format (default terminal)"),
    OptionSyntax(
      name: "--budget", value: .integer("BYTES", 2000...Int.max),
      summary: "maximum size of a Markdown report (default \(MarkdownRenderer.defaultBudget)) "
        + "or a prompt (\(Briefing.defaultBudget))"),
    .brief,
    .verbose,
    .reportWidth,
    .unredactedReport,
    .redactAddresses,
    .redactionMap,
    OptionSyntax(
      name: "--reproducible",
      summary: "omit the creation time, so the same input gives an identical report"),
  ]

  /// Selects a compose project, as `docker compose` does.
  static let project: [OptionSyntax] = [
    .projectName,
    .project,
    OptionSyntax(
      name: "--file", short: "f", value: .file, summary: "the project of this compose file",
      isRepeatable: true),
    .envFile,
    .profile,
  ]

  /// For the commands that query Weaviate nodes.
  static let cluster: [OptionSyntax] =
    [
      OptionSyntax(
        name: "--node", value: .text("URL"),
        summary: "a node's address: http://HOST:PORT or NAME=http://HOST:PORT", isRepeatable: true),
      OptionSyntax(
        name: "--compose", value: .file, summary: "the compose file of the cluster",
        isRepeatable: true),
      .keyFile,
      .caFile,
      .responseTimeout,
      OptionSyntax(
        name: "--format", value: .choice("FORMAT", ["terminal", "markdown", "json"]),
        summary: "output format"),
      .outputWidth,
    ] + project

  /// For every step of a cluster repair.
  static let repair: [OptionSyntax] = [
    OptionSyntax(
      name: "--project-name", short: "p", value: .text("NAME"), summary: "the compose project"),
    OptionSyntax(
      name: "--file", short: "f", value: .file, summary: "a compose file", isRepeatable: true),
    .envFile,
    OptionSyntax(
      name: "--project-directory", value: .text("FOLDER"), summary: "the folder of the project"),
    OptionSyntax(
      name: "--profile", value: .text("NAME"), summary: "a compose profile", isRepeatable: true),
    OptionSyntax(name: "--compatibility", summary: "name containers as compose 1 does"),
    OptionSyntax(
      name: "--services", value: .text("A,B"),
      summary: "the services of the cluster (default: all with an image named weaviate)",
      isRepeatable: true),
    OptionSyntax(
      name: "--containers", value: .text("A,B"),
      summary: "the containers of a cluster without compose"),
    OptionSyntax(
      name: "--timeout", value: .seconds(1...86_400),
      summary: "the longest wait (default: 600 s without progress)"),
    .keyFile,
    .noContainerKey,
  ]

  /// Every command has these, unless one of its own options has the same name.
  static let common: [OptionSyntax] = [
    OptionSyntax(name: "--output", short: "o", value: .file, summary: "write the output to FILE"),
    OptionSyntax(
      name: "--quiet", short: "q", summary: "print no report, only logtriage's own errors"),
    OptionSyntax(
      name: "--color", value: .choice("WHEN", ["auto", "always", "never"]),
      summary: "when to use colour"),
    OptionSyntax(
      name: ZoneChoice.option, value: .text("ZONE"),
      summary: "read and print times in ZONE, such as local or Europe/Berlin "
        + "(default: $\(ZoneChoice.variable), or UTC)"),
  ]
}
