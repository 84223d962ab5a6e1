import Synchronization
import CLibrary
import Dispatch

/// Threads with as much stack as the main thread.
///
/// Dispatch's threads have 512 KB on macOS, which is too little to parse deeply nested input.
package enum Threads {
  /// The processor time that the calling thread has used.
  package static var processorTime: Duration {
    var time = timespec()
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
    return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)
  }

  private static let stackBytes = 8 << 20

  private final class Work {
    let run: @Sendable () -> Void
    init(_ run: @escaping @Sendable () -> Void) { self.run = run }
  }

  /// Runs `body` on a new thread, or on this one if the system refuses another.
  package static func detach(_ body: @escaping @Sendable () -> Void) {
    var attributes = pthread_attr_t()
    pthread_attr_init(&attributes)
    defer { pthread_attr_destroy(&attributes) }
    pthread_attr_setstacksize(&attributes, stackBytes)
    pthread_attr_setdetachstate(&attributes, Int32(PTHREAD_CREATE_DETACHED))
    #if canImport(Darwin)
    var thread: pthread_t?
    #else
    var thread = pthread_t()
    #endif
    let work = Unmanaged.passRetained(Work(body))
    let code = pthread_create(
      &thread, &attributes,
      { argument in
        // The argument is optional on Linux only.
        let pointer: UnsafeMutableRawPointer? = argument
        if let pointer { Unmanaged<Work>.fromOpaque(pointer).takeRetainedValue().run() }
        return nil
      }, work.toOpaque())
    if code != 0 { work.takeRetainedValue().run() }
  }

  /// Runs `body` on `count` threads, each with its index, and waits for them.
  ///
  /// Those still running after `timeout` seconds are left behind.
  package static func run(
    count: Int, timeout: Double? = nil, _ body: @escaping @Sendable (Int) -> Void
  ) {
    let group = DispatchGroup()
    for index in 0..<count {
      group.enter()
      detach {
        body(index)
        group.leave()
      }
    }
    _ = group.wait(timeout: timeout.map { .now() + $0 } ?? .distantFuture)
  }

  private final class Results<Value: Sendable>: Sendable {
    let next = Atomic(0)
    let byIndex = Mutex<[Int: Value]>([:])
  }

  /// Transforms the items on at most `threads` threads, and keeps their order.
  ///
  /// Results that are not there after `timeout` seconds are left out.
  package static func map<Item: Sendable, Value: Sendable>(
    _ items: [Item], threads: Int, timeout: Double? = nil,
    _ transform: @escaping @Sendable (Item) -> Value
  ) -> [Value] {
    let results = Results<Value>()
    run(count: min(threads, items.count), timeout: timeout) { _ in
      while case let index = results.next.add(1, ordering: .relaxed).oldValue, index < items.count {
        let value = transform(items[index])
        results.byIndex.withLock { $0[index] = value }
      }
    }
    return results.byIndex.withLock { values in items.indices.compactMap { values[$0] } }
  }
}
