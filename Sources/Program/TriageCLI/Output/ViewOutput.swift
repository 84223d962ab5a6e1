import Platform

/// Where the lines of `view` go while they are read: a file, the pager, or standard output.
final class ViewOutput {
  private let context: CommandContext
  private let path: String?
  private var file: NewFile?
  /// The output of a caller that takes no stream.
  private var held: [UInt8] = []
  private var failure: String?

  init(path: String?, _ context: CommandContext) throws(UsageError) {
    self.context = context
    self.path = path == "-" ? nil : path
    guard let path = self.path else { return }
    do {
      file = try NewFile(path: path, isPrivate: true)
    } catch {
      throw UsageError("--output \(path): cannot be written: \(error.reason)")
    }
  }

  var isTerminal: Bool { path == nil && context.terminal.outputIsTerminal }
  var isFile: Bool { path != nil || FileDescriptor.standardOutput.metadata?.kind == .file }
  var usesColor: Bool { path == nil && context.terminal.usesColor }
  var isOpen: Bool { failure == nil }

  func write(_ bytes: [UInt8]) {
    guard isOpen, !bytes.isEmpty else { return }
    if let file {
      do { try file.write(bytes) } catch { failure = error.reason }
    } else if let writeOutput = context.writeOutput {
      failure = writeOutput(bytes)
    } else {
      held += bytes
    }
  }

  /// Writes what `next` returns until that is empty, or nobody reads any more.
  func write(isPaged: Bool, _ next: @escaping () -> [UInt8]) {
    let mayPage = isPaged && isTerminal && context.writeOutput != nil
    if mayPage, Pager(context.terminal)?.show(next) == true { return }
    while isOpen, case let bytes = next(), !bytes.isEmpty { write(bytes) }
  }

  func finish(_ source: RecordSource) throws -> CommandLineProgram.Outcome {
    if let path, WatchedFiles.wasRead(path) { throw UsageError(OutputFile.refusal(path)) }
    do { if isOpen { try file?.finish() } } catch { failure = error.reason }
    // A reader such as `head` has left on purpose.
    let hasLeft = path == nil && FileDescriptor.standardOutput.metadata?.kind == .pipe
    if let failure, !hasLeft {
      return ExitStatus.incomplete.error("the output cannot be written: \(failure)")
    }
    return source.outcome(String(decoding: held, as: UTF8.self))
  }
}
