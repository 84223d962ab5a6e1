import Testing

/// Everything runs behind nginx, and each form is refused.
struct ForwardedHeaderTests {
  private func report(host: String, status: Int, reason: String? = nil) throws -> String {
    var stack = MadeStack()
    stack.files["compose.yaml"] = """
      services:
        app: {image: shop}
        web:
          image: nginx
          ports: ['8080:80']
          volumes: ['./site.conf:/etc/nginx/conf.d/default.conf']
      """
    stack.files["site.conf"] = """
      server {
        location / {
          proxy_pass http://app:8000;
          proxy_set_header Host \(host);
        }
      }
      """
    stack.add("app")
    stack.add("web", image: "nginx")
    for second in stride(from: 10, to: 130, by: 20) {
      if let reason { stack.log("app", at: second + 11, "WARNING Forbidden (\(reason)): /login") }
      for (request, answer) in [("GET /login", 200), ("POST /login", status)] {
        stack.log(
          "web", at: second + request.count,
          #"10.0.0.9 - - "\#(request) HTTP/1.1" \#(answer) 90 "http://localhost:8080/login" "Mozilla/5.0""#
        )
      }
    }
    return try stack.report()
  }

  @Test func aHostWithoutThePublishedPortIsTheCause() throws {
    let text = try report(host: "$host", status: 403)
    #expect(
      text.contains("[nginx/forwarded-host-lacks-port]") && text.contains("site.conf:4"), "\(text)")
  }

  @Test(arguments: [("Origin checking failed", true), ("the form has no token", false)])
  func theApplicationsOwnReasonIsShownAndDecides(reason: String, isHeader: Bool) throws {
    let text = try report(host: "$host", status: 403, reason: reason)
    #expect(text.contains(reason), "\(text)")
    #expect(text.contains("[nginx/forwarded-host-lacks-port]") == isHeader, "\(text)")
  }

  @Test func theRightHeaderIsNotBlamed() throws {
    let text = try report(host: "$http_host", status: 403)
    #expect(text.hasPrefix("FAULTY") && !text.contains("forwarded-host"), "\(text)")
  }

  @Test func theSameHeaderIsNoFaultWhileFormsAreAccepted() throws {
    let text = try report(host: "$host", status: 302)
    #expect(text.hasPrefix("HEALTHY") && !text.contains("forwarded-host"), "\(text)")
  }
}
