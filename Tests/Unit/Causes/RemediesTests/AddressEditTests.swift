import Diagnosis
import Findings
import Remedies
import Testing

struct AddressEditTests {
  private static func proxied(_ configuration: String, listening: Int = 8000) -> PlannedStack {
    var stack = PlannedStack(
      """
      proxy: {image: proxy, volumes: ['./conf:/etc/proxy']}
      web: {image: web}
      """, files: ["conf/site.conf": configuration])
    stack.found("app/refused", "proxy", ["peer": ["10.0.0.3:81"]])
    stack.listening["web"] = listening
    return stack
  }

  @Test func aPortChangesInAMountedFileWithItsLineEnds() {
    let remedy = Self.proxied("# web:81\r\nto http://web:81/a;\r\nto myweb:81 web:810;\r\n")
      .remedy(.connectionRefused, of: "proxy")
    #expect(remedy.after == "# web:81\r\nto http://web:8000/a;\r\nto myweb:81 web:810;\r\n")
  }

  @Test func aMountedFileNeedsOnlyARestart() {
    let remedy = Self.proxied("to web:81\n").remedy(.connectionRefused, of: "proxy")
    #expect(remedy.commands == ["docker compose -p shop restart --no-deps proxy"])
    #expect(remedy.isAutomatic)
  }

  @Test func aPortThatIsListenedOnStays() {
    let remedy = Self.proxied("to web:81\n", listening: 81).remedy(
      .connectionRefused, of: "proxy")
    #expect(remedy.edits.isEmpty && !remedy.isAutomatic)
  }

  @Test func aHostChangesInDotEnvButNoSchemeUserOrDatabase() {
    var stack = PlannedStack(
      """
      app: {image: app, environment: {URL: '${URL}'}}
      db: {image: postgres}
      """, files: [".env": "URL=postgres://postgres:x@postgres:5432/postgres\n"])
    stack.found("app/unknown", "app", ["unresolved": ["postgres"]])
    #expect(
      stack.remedy(.nameNotResolved, of: "app").after
        == "URL=postgres://postgres:x@db:5432/postgres\n")
  }

  @Test func localhostBecomesTheServiceWithThatPort() {
    var stack = PlannedStack(
      """
      app: {image: app, env_file: app.env}
      cache: {image: redis}
      """, files: ["app.env": "CACHE=redis://localhost:6379\n"])
    stack.found("app/refused", "app", ["peer": ["127.0.0.1:6379"]])
    #expect(stack.remedy(.connectionRefused, of: "app").changed == ["app.env:1 localhost>cache"])
  }

  @Test(arguments: [("back", true), ("front", false)])
  func anUpstreamJoinsTheNetworkOfItsProxy(network: String, isEdited: Bool) {
    var stack = PlannedStack(
      """
      proxy: {image: proxy, volumes: ['./a.yml:/a.yml'], networks: [front]}
      web: {image: web, networks: [\(network)]}
      """, files: ["a.yml": "servers: [{url: 'http://web:80'}]\n"])
    stack.files["compose.yaml"]? += "networks: {front: , back: }\n"
    #expect(stack.remedy(.nameNotResolved, of: "proxy").after.contains("[back, front]") == isEdited)
  }

  @Test(arguments: [("80:80", "80:3000"), ("127.0.0.1:8080:80", "127.0.0.1:8080:3000")])
  func onlyTheContainerSideOfAPublishedPortChanges(old: String, new: String) {
    var stack = PlannedStack("api: {image: api, ports: ['\(old)']}")
    stack.found("check/port", "api", ["port": ["80"], "listening": ["3000"]])
    #expect(stack.remedy(.listensElsewhere, of: "api").after.contains("'\(new)'"))
  }

  @Test(arguments: [
    ("serve --host 127.0.0.1", true), ("serve -b localhost:80", true),
    ("serve --db 127.0.0.1:5432", false),
  ])
  func onlyABindAddressIsOpened(command: String, isEdited: Bool) {
    let stack = PlannedStack("api: {image: api, command: '\(command)', expose: [80]}")
    let remedy = stack.remedy("app/listens-on-loopback", .listensElsewhere, of: "api")
    #expect(remedy.after.contains("0.0.0.0") == isEdited)
  }
}
