import Testing

/// Ends the running test as skipped, for a test that finds only while it runs what it lacks.
package func skip(needing what: String) throws -> Never {
  // The runner is silent about one cancelled case of a test with arguments.
  print("Skipped test \(Test.current?.name ?? "") needs \(what)")
  try Test.cancel("needs \(what)")
}

/// Skips the running test unless a program is installed.
package func need(_ program: String) throws {
  if !TemporaryFolder.has(program) { try skip(needing: program) }
}
