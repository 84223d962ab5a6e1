import ComposeChecks
import ComposeFile
import Findings
import StackModel
import Testing

/// The edit of a network needs the finding that a proxy and its upstream share none.
struct ProxyUpstreamTests {
  @Test(arguments: [
    ("traefik", "  - url: \"http://web:80\"", true), ("traefik", "# url: http://web:80", false),
    ("caddy", "reverse_proxy /api/* web:80 {", true), ("caddy", "redir http://web:80", false),
  ])
  func anUpstreamOnAnotherNetworkIsFound(image: String, line: String, isFound: Bool) {
    let files = PlannedStack(
      """
      proxy: {image: \(image), volumes: ['./a.conf:/a.conf']}
      web: {image: web, networks: [back]}
      """, files: ["a.conf": line]
    ).files
    let read: ComposeProject.FileReader = { files[$0].map { Array($0.utf8) } }
    let stack = Stack(
      ComposeProject(readFile: read), files: InputFiles(isComplete: false, readFile: read))
    let findings = CheckList.general(skippingHostsIn: []).findings(in: stack)
    #expect(findings.contains("compose/networks-disjoint") == isFound)
  }
}
