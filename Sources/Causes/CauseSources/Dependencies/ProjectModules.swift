import ComposeFile
import Diagnosis
package import Findings
package import Intake
import StackModel

/// Finds a module that a program misses although the project has it, so that no image lacks it.
package struct ProjectModules {
  private let evidence: StackEvidence

  package init(in evidence: StackEvidence) { self.evidence = evidence }

  /// The findings `container/module-in-project` for those on a missing Python module.
  package func findings(for logged: [Finding]) -> [Finding] {
    logged.filter { $0.id == "python/module-missing" }.compactMap { missing in
      guard let service = missing.service, let module = missing.values["module"]?.first,
        let file = file(of: module, mountedBy: service)
      else { return nil }
      return Finding(
        id: "container/module-in-project", kind: .container, severity: .warning,
        title: "The project has the module \(module) in \(file.path)", subject: missing.subject,
        count: missing.count, first: missing.first, last: missing.last, samples: missing.samples,
        values: ["file": [file.path], "folder": [file.folder]])
    }
  }

  /// The module's file at the top of a mounted folder, and that folder's path in the container.
  ///
  /// A file of that name further down is a part of a package, and not what the program imports.
  private func file(of module: String, mountedBy service: String) -> (path: String, folder: String)?
  {
    let known = evidence.workspace?.services.values.flatMap { $0.files + $0.sources.map(\.file) }
    let named = evidence.workspace?.services[service]?.modules ?? []
    let paths = Set((known ?? []).map(\.path) + named + evidence.paths)
    for mount in evidence.project?[service: service]?.volumes ?? [] {
      guard let source = mount.projectSource else { continue }
      let stem = source.isEmpty ? module : "\(source)/\(module)"
      if let path = [stem + ".py", stem + "/__init__.py"].first(where: paths.contains) {
        return (path, mount.target)
      }
    }
    return nil
  }
}
