import Basics
import Platform

/// `logtriage install-docs DIR`: the manual page and the completions, below a prefix.
enum InstallDocsCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax("install-docs", operands: .paths("DIR", 1...1))

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    let named = words.operands[0]
    let root = named.hasSuffix("/") ? named : named + "/"
    let files = [
      ("share/man/man1/logtriage.1", ManualPage().text),
      ("share/bash-completion/completions/logtriage", BashCompletion().text),
      ("share/zsh/site-functions/_logtriage", ZshCompletion().text),
      ("share/fish/vendor_completions.d/logtriage.fish", FishCompletion().text),
    ]
    var written = ""
    for (path, text) in files {
      let file = root + path
      do throws(SystemError) {
        try FileSystem.makeFolders(file.folderPrefix)
        try NewFile.write(text.utf8, to: file, isPrivate: false)
        written += file + "\n"
      } catch {
        return (
          written, "error: \(file): cannot be written: \(error.reason)\n",
          ExitStatus.incomplete.rawValue
        )
      }
    }
    return (written, "", 0)
  }
}
