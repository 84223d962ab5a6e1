import Foundation
import Synchronization
import TestSupport
import Testing

@testable import TriageCLI

/// The work of `compose check` on a mounted file grows no faster than the number of its readers.
struct SharedMountTests {
  private func reads(services: Int) throws -> Int {
    let folder = try TemporaryFolder()
    let workers = (1...services).map { number in
      "  w\(number): {image: shop, volumes: ['./conf:/etc/worker']}\n"
    }
    try folder.write("compose.yaml", "services:\n" + workers.joined())
    try folder.write("conf/queues.yaml", "host: cache\n")
    let count = Mutex(0)
    let terminal = Terminal(environment: [:], outputIsTerminal: false)
    _ = CommandLineProgram.dispatch(
      ["compose", "check", folder.path + "/compose.yaml"], terminal: terminal
    ) { path in
      if path.hasSuffix("queues.yaml") { count.withLock { reads in reads += 1 } }
      return Array(try Data(contentsOf: URL(filePath: path)))
    }
    return count.withLock { reads in reads }
  }

  @Test func eachServiceReadsTheFileAsOftenAsASingleOne() throws {
    let (ofOne, ofSix) = (try reads(services: 1), try reads(services: 6))
    #expect(ofOne > 0 && ofSix <= 6 * ofOne)
  }
}
