/// What an error says is missing or wrong, and so what is compared with the project's files.
package enum FileErrorKind: String, CaseIterable, Sendable {
  /// The line is an error, but names nothing to compare.
  case unspecified
  case refusal, group, user, external, instruction, target, package, release, confirmation
  case table, network, member, attribute, uninstalled
  case lockFile = "lock-file"
  case runtime, library, program, bundler, module, denied, path, argument, setting
  case mountTarget = "mount-target"
  case buildFile = "build-file"
  case copySource = "copy-source"
  case baseImage = "base-image"
  case packageVersion = "package-version"
  case packageLists = "package-lists"
  case needsRoot = "needs-root"
  case exactRuntime = "exact-runtime"
  case classVersion = "class-version"
  case lineEnds = "line-ends"
  case notExecutable = "not-executable"
  case execFormat = "exec-format"
  case pythonModule = "python-module"
}
