import Diagnosis
import Basics
import ComposeFile
import ComposePatch
import Findings

/// Passes a variable of `.env` to the service that misses it; Compose reads that file only for itself.
enum UnpassedVariableEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.isOf(.settingMissing), let service = fault.services.first,
      let name = (fault.values("variable") + fault.cause.objects).first(where: { name in
        service[environment: name] == nil
      }
      ),
      name.allSatisfy({ character in character.isAlphanumeric(or: "_") }),
      let definition = fault.project.environmentFiles.flatMap(fault.text.lines).last(where: {
        line in
        line.text.assignment?.name == name && line.text.assignment?.value != ""
      }),
      case let file = service.origin.file,
      let edited = ComposePatch.overriding(
        .environment(service.name, name, "${\(name)}"), in: file, of: fault.project,
        readFile: fault.text.bytes)
    else { return nil }
    return Proposal(
      kind: .changesTarget("\(service.name) can then read \(name)."),
      action:
        "Pass \(name) to \(service.name); \(definition.file) sets it only for the compose file",
      note: "", files: [file: edited])
  }
}
