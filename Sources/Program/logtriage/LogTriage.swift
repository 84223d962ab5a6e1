// A static release links the libraries below Foundation only if this module imports it.
import Essentials
import TriageCLI

@main
struct LogTriage {
  static func main() {
    CommandLineProgram.run(CommandLine.arguments)
  }
}
