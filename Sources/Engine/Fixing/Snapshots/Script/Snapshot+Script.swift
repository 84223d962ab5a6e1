import Basics
import Diagnosis
import JSON
import StackModel

/// The script in a snapshot's folder, which takes the snapshot and restores it without logtriage.
extension Snapshot {
  /// This snapshot's values, followed by the functions that all scripts share.
  func script(engine: String, identity: String) -> String {
    let values: KeyValuePairs<String, [String]> = [
      "title": [title], "project": [project], "identity": [identity],
      "members": members.map(\.container), "services": members.compactMap(\.service).distinct(),
      "clients": clients,
      "method": [method.rawValue], "is_server": isServer ? ["yes"] : [],
      "ready": [readyScript ?? ""], "flush_script": [flushScript ?? ""],
      "helper_images": helperImages, "saved_options": savedOptions, "saved_labels": [savedLabels],
      "project_options": files.isEmpty ? [] : invocation?.options(isAbsolute: true) ?? [],
    ]
    let assignments = values.map { name, lines in
      name + "=" + Self.quoted(lines.joined(separator: "\n"))
    }
    let partRows = parts.enumerated().map { index, part in
      [String(index + 1), part.kind.rawValue, part.source, part.subpath]
        + [part.container, part.destination, part.innerPath, part.database == nil ? "" : "sqlite"]
    }
    let memberRows = members.distinct(by: \.service).compactMap { member in
      member.service.map { service in [member.container, service] }
    }
    return """
      #!/bin/sh
      # Restores the snapshot in this folder. It stops the containers that use the data, saves the present
      # data in a folder before-restore-TIME, replaces the files, and starts the containers again.
      # If it was interrupted, run it again. Written by logtriage.
      engine() { command \(Self.quoted(engine)) "$@"; }
      \(assignments.joined(separator: "\n"))
      # NUMBER KIND SOURCE SUBPATH CONTAINER DESTINATION INNER-PATH IS-SQLITE
      \(Self.loop("each_part", partRows))
      \(Self.loop("each_member", memberRows))
      \(Self.loop("each_file", files.enumerated().map { index, path in [String(index + 1), path] }))

      \(SnapshotScript.functions)
      """
  }

  /// The options of Compose beside the saved settings.
  private var savedOptions: [String] {
    guard let invocation else { return [] }
    return ["-p", project, "--project-directory", invocation.folder]
      + (invocation.hasOldNames ? ["--compatibility"] : [])
  }

  /// The label by which a container that was made from the saved settings names the real files.
  private var savedLabels: String {
    let paths = invocation.map { invocation in invocation.files.map(invocation.absolute) } ?? []
    let value = paths.joined(separator: ",").replacing("$", with: "$$")
    return JSONValue.object([ComposeInvocation.originalFilesLabel: .string(value)]).line
  }

  /// A function that calls its argument with each row, until a call fails.
  private static func loop(_ name: String, _ rows: [[String]]) -> String {
    let calls = rows.map { row in "  \"$1\" \(row.map(quoted).joined(separator: " ")) &&\n" }
    return "\(name)() {\n\(calls.joined())  true\n}"
  }

  /// Unlike a word of a printed command, this one may be long and have several lines.
  private static func quoted(_ word: String) -> String {
    // A combining mark would hide a quote from a search by characters.
    "'" + word.unicodeScalars.map { $0 == "'" ? "'\\''" : String($0) }.joined() + "'"
  }
}
