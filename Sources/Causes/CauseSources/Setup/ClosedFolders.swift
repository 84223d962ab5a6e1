import Basics
import BuiltInPatterns
import ComposeFile
import Diagnosis
import Docker
import Findings
import Remedies
import StackModel

/// Leads a refused write to the mounted folder that root owns, in a container of another user.
///
/// The cause files of products know their own folders. This is for any other program, whose error may
/// not even name a path, like that of SQLite.
struct ClosedFolders: CauseSource {
  let stack: ObservedStack

  private static let dataFolders: [String] = BuiltInPatterns.words("setup/written-folders")

  func candidates(for error: IncidentError) -> [Candidate] {
    [error.line.flatMap(candidate)].compactMap(\.self)
  }

  private func candidate(for line: DecisiveLine) -> Candidate? {
    guard line.failureClass == .pathNotPermitted, let service = stack.known[line.service],
      service.product == nil, let mount = closedMount(of: service, in: line),
      let writer = mount.access?.writer,
      case let isStorage = Self.dataFolders.contains(mount.target.lastPathPart ?? ""),
      let remedy = Remedy(opening: mount, holdingData: isStorage, of: service, in: stack.known)
    else { return nil }
    var candidate = Candidate(
      .projectFiles, link: .named, "docker/volume-not-writable",
      "The folder \(mount.source) belongs to root, and \(line.service) runs as user \(writer)",
      service: line.service, failureClass: .pathNotPermitted)
    candidate.cause.objects = [mount.target]
    if mount.isEmpty, mount.isBindMount {
      candidate.cause.facts = ["Docker creates a missing folder of a mount with root as its owner."]
    }
    candidate.quote(line.evidence)
    candidate.advise(remedy)
    return candidate
  }

  /// The closed mount that the error names; without a path, one that its code or a setting names.
  private func closedMount(of service: DeployedService, in line: DecisiveLine)
    -> DeployedService.Mount?
  {
    let closed = service.mounts.filter { mount in
      !mount.isReadOnly && mount.access?.owner == 0 && mount.access?.isWritable == false
    }
    let paths = line.objects.filter { object in
      object.contains("/") && line.evidence.text.contains(object)
    }
    guard paths.isEmpty else {
      let named = paths.compactMap { path in
        service.mount(holding: service.inspection?.absolutePath(path) ?? path)
      }
      return named.first(where: closed.contains)
    }
    let texts = line.places.map(\.text) + (service.written?.environment.map(\.value) ?? [])
    let named = closed.filter { mount in
      texts.contains { text in text.contains(mount.target + "/") || text.hasSuffix(mount.target) }
    }
    // An empty folder is there to be written to.
    let suspects = named.isEmpty ? closed.filter(\.isEmpty) : named
    return suspects.count == 1 ? suspects[0] : nil
  }
}
