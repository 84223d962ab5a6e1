import FileMismatches
import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import StackModel

/// Gives a start script Unix line ends.
///
/// With CR LF, the container logs `exec /app/entrypoint.sh: no such file or directory`.
enum LineEndEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.isOf(.startCommandBroken, .fileMissing) else { return nil }
    let named = fault.values("file", "path", "entrypoint")
    for service in fault.services {
      let start = named + service.commandWords
      let names = Set(start.compactMap { $0.split(separator: "/").last })
      let mounted = fault.text.mountedFiles(of: service).filter {
        names.contains($0.target.split(separator: "/").last ?? "")
      }.map(\.path)
      let built = fault.findings.filter {
        $0.id == "compose/entrypoint-crlf" && $0.subject?.name == service.name
      }.flatMap { $0.values["file"] ?? [] }
      for path in mounted + built {
        guard let bytes = fault.text.bytes(path),
          let correction = FileMismatch(lineEndsOf: bytes, at: path)?.correction
        else { continue }
        return Proposal(
          kind: .keepsTarget,
          action: "Give \(fault.text.projectPath(path)) Unix line ends",
          note: "lines end in CR LF", files: correction.files)
      }
    }
    return nil
  }
}

/// Gives a read-only container a folder for temporary files; it stays read-only.
enum TemporaryFolderEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.cause.id == "docker/no-temporary-folder", let service = fault.services.first,
      service.node["tmpfs"] == nil, service.mount(holding: "/tmp") == nil
    else { return nil }
    return Proposal(
      kind: .unlisted, action: "Mount a tmpfs at /tmp of \(service.name)",
      note: "read_only covers /tmp too",
      changes: [SettingChange(service: service.name, path: "tmpfs", value: "/tmp")])
  }
}

/// Keeps the image's `node_modules` visible below a mount such as `./src:/app`.
enum HiddenModulesEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.cause.id == "docker/mount-hides-files", fault.isAbout("node/module-missing") else {
      return nil
    }
    for service in fault.services {
      let folder = fault.evidence.containers(of: service.name).map(\.workingDirectory).first {
        !$0.isEmpty
      }
      guard let folder = service.workingDirectory?.value ?? folder,
        service.mount(holding: folder + "/node_modules")?.kind == .bind,
        !service.volumes.contains(where: { $0.target.hasSuffix("/node_modules") })
      else { continue }
      let target = folder + "/node_modules"
      return Proposal(
        kind: .harmless("The service then uses the packages of its image, not those of the host."),
        action: "Give \(target) a volume of its own", note: "the mount hides node_modules",
        changes: [SettingChange(service: service.name, path: "volumes.\(target)", value: target)])
    }
    return nil
  }
}

/// Corrects the misspelt target of a bind mount, such as `/docker-entrypoint-init.d/init.sql`.
enum MountTargetEditor: Editor {
  private static let initFolder = "/docker-entrypoint-initdb.d"

  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.isOf(.fileMissing, .databaseNotPrepared) else { return nil }
    let isDatabase = fault.isOf(.databaseNotPrepared)
    let wanted =
      isDatabase
      ? [initFolder] : fault.values("path", "file").filter { !$0.contains(":") }.flatMap(prefixes)
    for service in isDatabase ? fault.project.services : fault.services {
      let used = Set(service.volumes.flatMap { prefixes($0.target) })
      for mount in service.volumes where mount.kind == .bind {
        for wrong in prefixes(mount.target) where !wanted.contains(wrong) {
          guard
            let right = wanted.first(where: { !used.contains($0) && isMisspelt(wrong, $0) })
          else { continue }
          let target = right + mount.target.dropFirst(wrong.count)
          let changed = fault.text.lines(of: service).filter { $0.key == "volumes" }
            .compactMap { $0.replacing(mount.target, with: target) }
          let files = fault.text.files(with: changed)
          let mounts = fault.text.project(with: files)[service: service.name]?.volumes ?? []
          // The setting that names the path may be the misspelt side.
          let uses = [wrong, right].map { path in
            fault.text.lines(of: service).flatMap { $0.ranges(of: path.lastPathPart ?? path) }.count
          }
          guard changed.count == 1, uses[1] == 0 || uses[0] <= uses[1],
            mounts.contains(where: { $0.target == target && $0.isReadOnly == mount.isReadOnly })
          else { continue }
          return Proposal(
            kind: .keepsTarget,
            action: "Mount \(mount.source ?? "it") at \(target)",
            note: "the program reads \(right)",
            files: files,
            followUp: isDatabase ? (service.name, runOnce(target, service)) : nil)
        }
      }
    }
    return nil
  }

  /// The step that runs an init script by hand, since the data folder is no longer empty.
  private static func runOnce(_ target: String, _ service: ComposeService) -> StepTemplate {
    let action = "Run the init script once; the server runs it only when its data folder is empty"
    guard service.product?.kind == "postgres", target.hasSuffix(".sql"),
      let file = ShellWord.quoted(target), !file.contains("{")
    else { return StepTemplate(action) }
    // The container has only just been created.
    let wait = "{exec} sh -c 'for i in $(seq 60); do pg_isready -q && break; sleep 1; done'"
    return StepTemplate(
      action, why: "Read it first: it runs against the existing data.",
      command: wait + "\n{sql} -v ON_ERROR_STOP=1 --single-transaction -f \(file)")
  }

  /// The ancestors of a path and the path itself: `/a/b` gives `/a` and `/a/b`.
  private static func prefixes(_ path: String) -> [String] {
    guard path.hasPrefix("/") else { return [] }
    let parts = path.split(separator: "/").prefix(16)
    return parts.indices.map { "/" + parts[...$0].joined(separator: "/") }
  }

  /// Whether only the last parts of two paths differ, slightly: `/etc/confg` and `/etc/config`.
  private static func isMisspelt(_ one: String, _ other: String) -> Bool {
    let (left, right) = (one.split(separator: "/"), other.split(separator: "/"))
    guard left.dropLast() == right.dropLast(), let a = left.last, let b = right.last else {
      return false
    }
    return min(a.count, b.count) >= 5
      && Spelling.distance(String(a), String(b)) <= (a.count < 10 ? 1 : 2)
  }
}
