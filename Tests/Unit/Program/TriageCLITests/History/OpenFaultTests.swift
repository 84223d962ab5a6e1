import Testing

@testable import TriageCLI

/// A fault outlasts its lines in the log of a container that still runs.
struct OpenFaultTests {
  @Test(arguments: [("/items", 1), ("/cart", 0)])
  func onlyTheFailedRouteEndsAFaultWhoseLinesAreGone(route: String, status: Int32) throws {
    let project = try MadeProject("services:\n  api:\n    image: shop:1")
    project.remembers = true
    func requests(_ route: String, _ status: Int, from start: Int) -> String {
      (start..<start + 9).map { second in
        project.time(second).replacing("Z", with: ".000000000Z")
          + " 10.0.0.1 - - \"GET \(route) HTTP/1.1\" \(status) 15\n"
      }.joined()
    }
    func setClock(to second: Int) throws {
      try project.answer(
        "info", #"{"ServerVersion":"20.10","SystemTime":"\#(project.time(second))"}"#)
    }
    try project.add("api")
    try project.answer("log-shopapi", requests("/cart", 500, from: 600))
    try setClock(to: 610)
    #expect(project.run().status == 1)
    try project.answer("log-shopapi", requests(route, 200, from: 640))
    try setClock(to: 650)
    let outcome = project.run()
    #expect(outcome.status == status, "\(outcome.output)")
  }
}
