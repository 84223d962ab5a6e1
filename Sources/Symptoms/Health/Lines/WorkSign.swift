import Basics
import BuiltInPatterns
import YAML

/// What a text says about work that has not ended, by `Patterns/tables/work-signs.yaml`.
package enum WorkSign: String {
  /// A job was sent, received or begun.
  case arrival
  /// A run was left out because of another one.
  case skip
  /// Something took long, or still waits.
  case wait
  /// A session waits for a lock, or has got it.
  case lockWait, lockGranted
  /// The number beside it counts the jobs that wait.
  case backlog
  /// A client repeats the server error that it was given.
  case upstreamError
  /// A client got no answer, or could not even find the way to its server.
  case noAnswer, unreachable
  /// The container itself has no network.
  case noNetwork
  /// A running server reads its configuration again.
  case configurationReload
  /// The program is about to end.
  case stop
  /// It was told to end, from outside.
  case stopRequest
  /// It is shutting down in an orderly way.
  case shutdown
  /// One thread or process of the program has ended, while the rest may go on.
  case deadPart
  /// A part of the program did not start; something is tried again, or in another way.
  case failedStart, retry
  /// A start script has found its database, cache or broker, whose name precedes `is ready`.
  case backingServer
  /// No code of the application has caught an exception.
  case unhandled
  /// The runtime has ended the code that handled a request.
  case aborted
  /// The route answers only when it has news, as a long poll does.
  case heldOpen
  /// The program waits, retries, starts or ends, so the line reports no work.
  case idle
  /// The program measures itself, which it does whether it works or not.
  case gauge
  /// Something was done, or was left undone.
  case result, undone
  /// Something has finished; that may be only the preparation for the program's work.
  case completion, preparation
  /// The line is about a background job.
  case job
  /// The line is about a client's request.
  case request
  /// The word fits the result of any task.
  case filler
  /// A server says where it listens.
  case listening
  /// A development server loads edited code.
  case reload
  /// The program waits for something, which is a server or else its next work.
  case startWait, awaitedServer, awaitedWork
  /// The output of a tool with which a script tests whether a server is up.
  case failedAttempt
  /// The other side has closed the connection.
  case hangUp
  /// The name of a common background job.
  case jobName

  private static let rows: [(sign: String?, lists: [[String]])] =
    BuiltInPatterns.table("work-signs").map { row in
      (row["is"]?.text, row["words"]?.items.map(\.texts) ?? [])
    }

  /// The words at the start of a text, in lower case.
  package static func words(in text: String) -> Set<String> {
    let words = text.utf8.prefix(240).split { byte in !byte.isLetter }
    return Set(words.map { word in String(decoding: word, as: UTF8.self).lowercased() })
  }

  package func isIn(_ text: String) -> Bool {
    let words = Self.words(in: text)
    return Self.rows.contains { row in
      row.sign == rawValue && !row.lists.contains(where: words.isDisjoint)
    }
  }
}
