import Findings
import Testing

/// The values that the finding about a data path gives to remedies.
struct NodeDataPathTests {
  private static func inContainer(_ extra: [String]) -> [String]? {
    let text = NodesText(
      nodes: [1: ["PERSISTENCE_DATA_PATH": "/srv/db"]], extra: [1: extra]
    ).text
    let test = CheckCase(rule: "weaviate/data-path-not-on-volume", fires: text, isSilent: text)
    return test.findings(in: text).first?.values["in-container"]
  }

  @Test func dataOnNoMountGoesWithTheContainer() {
    #expect(Self.inContainer([]) == ["/srv/db"])
  }

  @Test func dataOnATmpfsIsNotInTheContainerItself() {
    #expect(Self.inContainer(["tmpfs: [/srv/db]"]) == nil)
  }
}

/// Who has the wrong credentials for the other nodes.
struct NodeCredentialsTests {
  private static func odd(_ passwords: [Int: String]) -> [String] {
    let text = NodesText(
      nodes: passwords.mapValues { ["CLUSTER_BASIC_AUTH_PASSWORD": $0] }
    ).text
    return CheckCase(rule: "weaviate/basic-auth-differs", fires: text, isSilent: text)
      .findings(in: text).compactMap { $0.subject?.name }
  }

  @Test(arguments: [1, 2, 3])
  func theOneThatDiffersFromMostIsNamed(node: Int) {
    var passwords = [1: "a", 2: "a", 3: "a"]
    passwords[node] = "b"
    #expect(Self.odd(passwords) == ["w\(node)"])
  }

  @Test func equalOnesAreRight() {
    #expect(Self.odd([1: "a", 2: "a", 3: "a"]) == [])
  }
}

/// Which volume a service can have that shares one.
struct SpareVolumeTests {
  private static func spare(_ volumes: String) -> [String]? {
    let text = """
      services:
        a: {image: 'redis:7', volumes: ['one:/data']}
        b: {image: 'redis:7', volumes: ['one:/data']}
      volumes: {\(volumes)}

      """
    return CheckCase(rule: "volume-shared", fires: text, isSilent: text)
      .findings(in: text).first?.values["spare"]
  }

  @Test func theVolumeThatNobodyMountsIsTheOneOfBefore() {
    #expect(Self.spare("one: {}, two: {}") == ["two"])
  }

  @Test(arguments: ["one: {}", "one: {}, two: {}, three: {}"])
  func noneIsGuessed(volumes: String) {
    #expect(Self.spare(volumes) == nil)
  }
}
