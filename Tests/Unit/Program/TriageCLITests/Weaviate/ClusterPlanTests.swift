import Testing

/// The causes and plans of reports about Weaviate nodes.
struct ClusterPlanTests {
  /// Running nodes that join the first one.
  private static func stack(_ names: [String], settings: String = "") -> WeaviateStack {
    var stack = WeaviateStack()
    var text = "services:\n"
    for name in names {
      let join: String = name == names[0] ? "" : ", CLUSTER_JOIN: \(names[0])"
      text += """
          \(name):
            image: \(WeaviateStack.image)
            volumes: ['./\(name):/var/lib/weaviate']
            environment: {CLUSTER_HOSTNAME: \(name), PERSISTENCE_DATA_PATH: /var/lib/weaviate\(join)\(settings)}

        """
      stack.run(name, volume: name)
    }
    stack.files["compose.yaml"] = text
    return stack
  }

  /// The nodes a and b under one leader, and a node c that does not answer.
  private static func led(collectionOfB: String) -> WeaviateStack {
    var stack = stack(["a", "b", "c"])
    let voters = #""latestConfiguration":[{"id":"a","suffrage":0},{"id":"b","suffrage":0}]"#
    for (name, state, collection) in [("a", "Leader", "Docs"), ("b", "Follower", collectionOfB)] {
      let own = #"{"name":"\#(name)","leaderId":"a","raft":{"state":"\#(state)",\#(voters)}}"#
      stack.respond(name, "ready", 200)
      stack.respond(name, "cluster-statistics", 200, #"{"statistics":[\#(own)]}"#)
      stack.respond(name, "schema-local", 200, #"{"classes":[{"class":"\#(collection)"}]}"#)
    }
    stack.respond("c", "ready", 0)
    return stack
  }

  @Test(arguments: [true, false]) func aNodeThatOnlyRaftLinksGetsItsJoin(isLinked: Bool) throws {
    var stack = Self.led(collectionOfB: "Notes")
    let settings = "b, PERSISTENCE_DATA_PATH: /var/lib/weaviate"
    if !isLinked {
      stack.files["compose.yaml"]?.replace("\(settings), CLUSTER_JOIN: a", with: settings)
    }
    #expect(try stack.report().contains("a:7946") == !isLinked)
  }

  @Test(arguments: [("hfresh", true), ("hnsw", false)])
  func aRestartNamesTheIndexesThatItCanEmpty(type: String, isNamed: Bool) throws {
    let stack = Self.led(collectionOfB: #"Notes","vectorIndexType":"\#(type)"#)
    #expect(try stack.report().contains("empty the hfresh index of Notes") == isNamed)
  }

  @Test(arguments: [(true, 60, false), (false, 60, true), (true, 600, true)])
  func aReplicaThatCatchesUpGetsNoRepairYet(isAsync: Bool, uptime: Int, isRepaired: Bool) throws {
    var stack = Self.stack(["a", "b"], settings: ", RAFT_JOIN: 'a,b', RAFT_BOOTSTRAP_EXPECT: 2")
    let members: String = [("a", "Leader"), ("b", "Follower")].map { name, state in
      #"{"name":"\#(name)","status":"HEALTHY","leaderId":"a","raft":{"state":"\#(state)"}}"#
    }.joined(separator: ",")
    let schema = #"{"class":"A","replicationConfig":{"factor":2,"asyncEnabled":\#(isAsync)}}"#
    for (name, count) in [("a", 50), ("b", 40)] {
      stack.respond(name, "ready", 200)
      stack.respond(name, "nodes", 200, #"{"nodes":[\#(members)]}"#)
      stack.respond(name, "cluster-statistics", 200, #"{"statistics":[\#(members)]}"#)
      stack.respond(name, "schema-local", 200, #"{"classes":[\#(schema)]}"#)
      stack.respond(
        name, "count-A", 200, #"{"data":{"Aggregate":{"A":[{"meta":{"count":\#(count)}}]}}}"#)
      stack.files["logs/\(name).log"] = "\(MadeStack.time(uptime)) INFO flushed\n"
    }
    let report: String = try stack.report()
    #expect(report.contains("Repair the replicas") == isRepaired)
    #expect(report.contains("look again") == !isRepaired)
  }

  @Test func aMergedClusterGetsItsSettingsBeforeItStarts() throws {
    let report = try Self.led(collectionOfB: "Notes").report()
    let edit = try #require(report.firstRange(of: "the settings for one cluster"))
    #expect(report[..<edit.lowerBound].contains("cluster set-aside"))
    #expect(report[edit.upperBound...].contains("cluster start"))
  }

  @Test(arguments: [true, false])
  func aSilentNodeIsSetAsideOnlyWithItsOwnHistory(hasHistory: Bool) throws {
    var stack = Self.led(collectionOfB: "Docs")
    let candidates = #""candidates":[{"Suffrage":0,"ID":"c","Address":"10.0.0.4:8300"}]"#
    let message: String = hasHistory ? "starting cluster bootstrapping" : "raft init"
    stack.keepLogging(
      "c", #"{"action":"bootstrap",\#(candidates),"level":"info","msg":"\#(message)"}"#)
    #expect(try stack.report().contains("move the data of c aside") == hasHistory)
  }

  @Test(arguments: [["a"], ["a", "b", "c"]])
  func onlySeveralNodesNeedTheStartThatKeepsAddresses(names: [String]) throws {
    var stack = Self.stack(names)
    stack.keepLogging("app", "ERROR POST http://a:8080/v1/replication/replicate answered 501: ")
    let report = try stack.report()
    #expect(report.contains("REPLICA_MOVEMENT_ENABLED is not set"))
    #expect(report.contains("logtriage cluster up"))
    #expect(report.contains("keeps the IP addresses") == (names.count > 1))
  }

  @Test(arguments: [("1.27.27", true), ("1.32.5", false)])
  func oldNodesAreCheckedBeforeAClientStarts(release: String, isChecked: Bool) throws {
    var stack = Self.stack(["a", "b", "c"])
    stack.files["compose.yaml"]?.replace("1.32.5", with: release)
    for index in stack.containers.indices {
      stack.containers[index].replace("1.32.5", with: release)
      stack.containers[index].replace(
        #""running","Running":true"#,
        with: #""exited","Running":false,"ExitCode":143,"FinishedAt":"\#(MadeStack.time(90))""#)
    }
    let report = try stack.report()
    #expect(report.contains("logtriage cluster up"), "\(report)")
    #expect(report.contains("logtriage cluster fill") == isChecked, "\(report)")
  }

  /// A node with a gap that an earlier report has seen, and a test that did or did not end.
  private static func damaged(_ record: String, reading: String) -> WeaviateStack {
    var stack = stack(["a"])
    stack.respond("a", "ready", 200)
    stack.respond("a", "known-damage", 200, record)
    stack.respond("a", "index-test", 200, #"{"indexes":[{"collection":"A",\#(reading)}]}"#)
    return stack
  }

  private static let gap = #""expected":9,"found":7"#
  private static let timedOut = #""caveat":"the test timed out""#

  @Test(arguments: [
    (#"{"gaps":[{"collection":"A",\#(gap)}]}"#, "faulty"), (#"{"killed":true}"#, "unknown"),
    ("{}", "healthy"),
  ])
  func aTestThatTimedOutEndsNothing(record: String, verdict: String) throws {
    let report = try Self.damaged(record, reading: Self.timedOut).report()
    #expect(report.filter { $0 != " " }.contains(#""verdict":"\#(verdict)""#), "\(report)")
  }

  @Test(arguments: [true, false]) func noRebuildIsAdvisedWhereThereIsNone(hasRebuild: Bool) throws {
    let report = try Self.damaged("{}", reading: Self.gap + #","rebuild":\#(hasRebuild)"#).report()
    #expect(report.contains("cluster rebuild-index") == hasRebuild)
  }

  @Test(arguments: [true, false]) func aRebuildWaitsForTheEndOfADowngrade(isOlder: Bool) throws {
    let record: String = isOlder ? #"{"newerImage":"semitechnologies/weaviate:1.39.0"}"# : "{}"
    let report = try Self.damaged(record, reading: Self.gap).report()
    #expect(report.contains("cluster rebuild-index") == !isOlder)
    #expect(report.contains("go back to the newer version") == isOlder)
  }

  @Test(arguments: [true, false]) func aRebuildWaitsForMoreMemory(wasKilled: Bool) throws {
    var stack = Self.damaged("{}", reading: Self.gap)
    stack.containers[0].replace(#""State":{"#, with: #""State":{"OOMKilled":\#(wasKilled),"#)
    stack.containers[0].replace(#""Config""#, with: #""HostConfig":{"Memory":99999999},"Config""#)
    stack.files["logs/a.log"] = "\(MadeStack.time(3000)) ready\n"
    let report = try stack.report()
    #expect(report.contains("cluster rebuild-index") == !wasKilled)
    #expect(report.contains("Give the container more memory") == wasKilled)
  }

  @Test(arguments: [(5, true), (900, false)])
  func onlyAShortBootstrapTimeoutIsRaised(seconds: Int, isRaised: Bool) throws {
    var stack = Self.stack(["a"], settings: ", RAFT_BOOTSTRAP_TIMEOUT: \(seconds)")
    stack.keepLogging("a", #"{"level":"fatal","msg":"bootstrap: context deadline exceeded"}"#)
    #expect(try stack.report().contains("Raise RAFT_BOOTSTRAP_TIMEOUT") == isRaised)
  }

  @Test(arguments: [("unexpected EOF", true), ("permission denied", false)])
  func aShardIsDamagedUnlessItsLineSaysOtherwise(reason: String, isDamaged: Bool) throws {
    var stack = Self.stack(["weaviate"])
    stack.keepLogging("weaviate", #"{"level":"error","msg":"Unable to load shard s: \#(reason)"}"#)
    #expect(try stack.report().contains("Move the damaged files aside") == isDamaged)
  }

  @Test(arguments: [true, false]) func aCutVectorLogWarnsUntilItIsTested(isTested: Bool) throws {
    var stack = Self.stack(["a"])
    stack.keepLogging(
      "a", #"{"action":"hnsw_load_commit_log_corruption","msg":"write-ahead-log ended abruptly"}"#)
    if isTested { stack.respond("a", "index-test", 200, #"{"indexes":[]}"#) }
    #expect(try stack.report().contains("Search may miss objects") == !isTested)
  }
}
