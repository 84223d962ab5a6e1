import Basics
import Builds
import Findings
import StackModel

/// Looks in the project for a module that a program misses and that no manifest lists.
package struct OwnModule {
  private let name: String
  private let process: FailingProcess

  package init(_ name: String, missedBy process: FailingProcess) {
    self.name = name
    self.process = process
  }

  /// Whether the module may be the project's, so that a package of that name would be a stranger's.
  package var isPossible: Bool {
    // A program may import its own files from the top of its source folder.
    let isSourceFolder = ["src", "app", "lib"].contains(name)
    let isStarted = process.commands.contains { command in command.startModule(within: name) != nil
    }
    let hasFile = process.stack.files.listing.files.contains { file in
      file.hasSuffix(".py") && file.dropLast(".py".count).split(separator: "/").contains(name[...])
    }
    return isSourceFolder || isStarted || hasFile
  }

  /// A Python module that is not in the image, or that of `uvicorn main:app` in another folder.
  package var mismatch: FileMismatch? {
    guard name.isPlainName, let image = process.image, let folder = process.workingFolder,
      let stem = ImagePath.absolute(name.replacing(".", with: "/"), in: folder)
    else { return nil }
    let paths = PathMismatches(process: process, image: image)
    let wanted = [stem + ".py", stem]
    let isPresent = paths.visibleFiles.keys.contains { file in
      file == stem + ".py" || file.isWithin(stem)
    }
    guard !isPresent else { return nil }
    return wanted.firstResult { path in paths.hiddenByMount(path) ?? paths.ignored(path) }
      ?? process.commands.firstResult { command in startedElsewhere(by: command, in: folder, paths)
      }
      ?? wanted.firstResult(paths.notCopied) ?? unknownToStart(in: folder, paths)
  }

  private func startedElsewhere(
    by command: WrittenCommand, in folder: String, _ paths: PathMismatches
  )
    -> FileMismatch?
  {
    guard let token = command.startModule(within: name),
      case let module = String(token.prefix { character in character != ":" }),
      case let found = paths.namesakes(of: module.replacing(".", with: "/") + ".py"),
      found.count == 1,
      let inner = ImagePath.remainder(of: found[0], below: folder), inner.isPlainName
    else { return nil }
    let right = String(inner.dropLast(".py".count)).replacing("/", with: ".")
    return FileMismatch(
      .command, "the module is at \(found[0]), so its name in \(folder) is \(right)",
      at: command.place(marking: token)
    )
    .corrected(
      "Start \(right)", by: command.replacing(token, with: right + token.dropFirst(module.count)))
  }

  /// The place alone, since only the user knows which module is meant.
  private func unknownToStart(in folder: String, _ paths: PathMismatches) -> FileMismatch? {
    let files = paths.visibleFiles.keys.compactMap { path in
      ImagePath.remainder(of: path, below: folder)
    }
    let modules = files.filter { file in file.hasSuffix(".py") && !file.contains("/") }.sorted()
    let present = modules.isEmpty ? "" : ", only \(modules.listed(max: 4))"
    return process.commands.firstResult { command in
      guard let token = command.startModule(within: name) else { return nil }
      return FileMismatch(
        .command,
        "the folder \(folder) has no module \(name) for \(command.name) to start\(present)",
        at: command.place(marking: token)
      )
      .corrected(
        "Name the module of the application at \(command.place().location)",
        needsBuild: !command.isSetInComposeFile)
    }
  }
}
