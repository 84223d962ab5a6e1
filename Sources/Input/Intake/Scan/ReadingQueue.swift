import LogStream
import Synchronization

/// The work queue of the reading threads; an idle thread takes part of a busy one's range.
final class ReadingQueue<Found: Sendable>: Sendable {
  /// A log, or a range of it, that is read by one thread.
  struct Piece: Sendable {
    /// The index of the log.
    var logIndex: Int
    var range: SharedRange?
    /// The file of the range; nil if the piece must not be split.
    var file: DividedFile?
  }

  /// A file that may be divided.
  struct DividedFile: Sendable {
    var path: String
    /// In bytes.
    var size: Int
    var division: LineDivision
  }

  private struct State {
    /// The index of the first piece that is not started.
    var waiting: ArraySlice<Piece>
    /// Pieces that are being read.
    var running: [Piece] = []
    var done: [(piece: Piece, found: Found)] = []
  }

  private let state: Mutex<State>
  /// The minimum of unread bytes for which a piece is split.
  private let minShared: Int

  init(_ pieces: [Piece], minShared: Int) {
    state = Mutex(State(waiting: pieces[...]))
    self.minShared = minShared
  }

  /// The next piece for a thread, possibly split off a running one; nil if none is left.
  func next() -> Piece? {
    let waiting = state.withLock { state -> Piece? in
      guard let piece = state.waiting.popFirst() else { return nil }
      state.running.append(piece)
      return piece
    }
    if let waiting { return waiting }
    let longest = state.withLock { state in
      state.running.filter { $0.file != nil }.max { Self.rest($0) < Self.rest($1) }
    }
    guard let longest, let shared = longest.range, let file = longest.file,
      shared.rest.count >= minShared,
      let split = try? RangeSource.splitOff(
        of: shared, path: file.path, size: file.size, file.division)
    else { return nil }
    let piece = Piece(logIndex: longest.logIndex, range: split, file: file)
    state.withLock { $0.running.append(piece) }
    return piece
  }

  private static func rest(_ piece: Piece) -> Int { piece.range?.rest.count ?? 0 }

  /// Stores the result of a piece; bytes left unread after a failure are not reassigned.
  func finish(_ piece: Piece, _ found: Found) {
    state.withLock { state in
      state.running.removeAll { $0.range === piece.range }
      state.done.append((piece, found))
    }
  }

  /// The results of all pieces, ordered by log and range.
  var results: [(piece: Piece, found: Found)] {
    state.withLock(\.done).sorted {
      ($0.piece.logIndex, $0.piece.range?.start ?? 0) < (
        $1.piece.logIndex, $1.piece.range?.start ?? 0
      )
    }
  }
}
