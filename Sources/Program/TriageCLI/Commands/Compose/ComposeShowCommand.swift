import ComposeFile
import Findings
import Intake

/// `logtriage compose show`: what compose makes of the files, and where each value is written.
struct ComposeShowCommand: Command {
  static let syntax = CommandSyntax(
    "compose", "show", operands: .paths("FILE", 1...Int.max), options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] = [
    OptionSyntax(
      name: "--service", value: .text("NAME"), summary: "only this service", isRepeatable: true),
    .envFile,
    OptionSyntax(
      name: "--format", value: .choice("FORMAT", ["terminal", "json"]), summary: "output format"),
    OptionSyntax(name: "--no-redact", summary: "do not hide passwords and keys"),
  ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let parsed = ComposeFiles(words.operands)
    let project = try parsed.project(
      environmentFiles: words.all("--env-file"), commandContext
    ).project
    let names = words.all("--service")
    if let missing = names.first(where: { project[service: $0] == nil }) {
      return ExitStatus.usage.error("no service \"\(missing)\" in \(parsed.files[0])")
    }
    let services = project.services.filter { names.isEmpty || names.contains($0.name) }
    let warnings = project.warnings.map { "\(parsed.folder)\($0)\n" }.joined()
    let status: Int32 = project.services.isEmpty ? 3 : 0
    if words["--format"] == "json" { return (json(services, project), "", status) }
    return (text(services), warnings, status)
  }

  private static func text(_ services: [ComposeService]) -> String {
    services.map { service in
      let state = service.isActive ? "" : " (inactive: needs a profile)"
      let settings = service.settings
      let width = min(settings.map { $0.path.count + $0.value.count + 2 }.max() ?? 0, 72)
      return "\(service.name)\(state)  # \(service.origin)\n"
        + settings.map { setting in
          let left = "  \(setting.path): \(setting.value)"
          let blanks = String(repeating: " ", count: max(1, width + 4 - left.count))
          let written = setting.written.map { ", written \($0)" } ?? ""
          return SanitizedText.line("\(left)\(blanks)# \(setting.origin)\(written)") + "\n"
        }.joined()
    }.joined(separator: "\n")
  }

  private static func json(_ services: [ComposeService], _ project: ComposeProject) -> String {
    let document = Document(
      files: project.files,
      services: services.map { service in
        Document.Service(
          name: service.name, origin: Document.Origin(service.origin), active: service.isActive,
          settings: service.settings.map(Document.Setting.init))
      },
      warnings: project.warnings.map {
        Document.Warning(file: $0.file, line: $0.line, message: $0.message)
      })
    return document.prettyJSON ?? "\n"
  }

  /// The JSON form; absent fields are left out.
  private struct Document: Encodable {
    struct Origin: Encodable {
      var kind: String
      var file: String?
      var line: Int?
      var anchor: String?

      init(_ origin: SettingOrigin) {
        kind = origin.kind.rawValue
        file = origin.kind == .shell ? nil : origin.file
        line = origin.kind == .shell ? nil : origin.line
        anchor = origin.anchor
      }
    }

    struct Setting: Encodable {
      var path: String
      var value: String
      var origin: Origin
      var written: String?
      var unset: [String]?

      init(_ setting: ResolvedSetting) {
        path = setting.path
        value = setting.value
        origin = Origin(setting.origin)
        written = setting.written
        unset = setting.unsetVariables.isEmpty ? nil : setting.unsetVariables
      }
    }

    struct Service: Encodable {
      var name: String
      var origin: Origin
      var active: Bool
      var settings: [Setting]
    }

    struct Warning: Encodable {
      var file: String
      var line: Int
      var message: String
    }

    var files: [String]
    var services: [Service]
    var warnings: [Warning]
  }
}
