import Testing

/// A failed build that nobody piped is read from the builder's history.
struct RecordedBuildTests {
  private let project: MadeProject

  /// The files of a test are written at second 3,600.
  private static let afterFiles = 9000

  init() throws {
    project = try MadeProject("services:\n  api:\n    build: .\n    image: shop:1\n")
    try project.save("Dockerfile", "FROM debian\nCOPY . /app\nRUN make\n")
    try project.add("api")
    try project.answer("buildx-inspect--inspect", "Name: default\nStatus: running\n")
  }

  private struct Recorded {
    var status = "failed"
    var project = "shop"
    var context: String?
    var labels = "Labels"
    var dockerfile = "Dockerfile"
    var second = RecordedBuildTests.afterFiles
  }

  private func record(_ builds: Recorded...) throws {
    var rows = ""
    for (index, build) in builds.enumerated() {
      let status = build.status == "completed" ? "Completed" : "Error"
      rows += """
        {"ref":"a/a/b\(index)","name":"shop","status":"\(status)","created_at":"\(project.time(build.second))"}

        """
      try project.answer(
        "buildx-history-inspect-b\(index)",
        """
        {"Status":"\(build.status)","Context":"\(build.context ?? project.path)","Dockerfile":"\(build.dockerfile)",
        "BuildArgs":[{"Name":"API_TOKEN","Value":"walnut93xv"}],
        "\(build.labels)":[{"Name":"com.docker.compose.project","Value":"\(build.project)"},
        {"Name":"com.docker.compose.service","Value":"api"}],
        "Error":{"Message":"process \\"/bin/sh -c make\\" did not complete successfully: exit code: 2"}}
        """)
      try project.answer(
        "buildx-history-logs-b\(index)",
        """
        #5 [3/3] RUN make
        #5 0.1 till.c:3: error: no price list for walnut93xv
        #5 ERROR: process "/bin/sh -c make" did not complete successfully: exit code: 2

        """)
    }
    try project.answer("buildx-history-ls-json", rows)
  }

  private var isBlamed: Bool { project.report().hasPrefix("FAULTY  api cannot be built") }

  @Test func theLastBuildIsTheFaultBesideAnOlderContainer() throws {
    try record(Recorded())
    #expect(isBlamed)
  }

  @Test func theTicketHasTheErrorWithoutASecretArgument() throws {
    try record(Recorded())
    let ticket = project.report("--format", "markdown")
    #expect(ticket.contains("no price list") && !ticket.contains("walnut93xv"))
  }

  @Test func theBuildOfAnotherFolderOrProjectDoesNotCount() throws {
    try record(Recorded(context: "/srv/other/shop"), Recorded(project: "till"))
    #expect(!isBlamed)
  }

  @Test(arguments: [("Dockerfile", true), ("Dockerfile.test", false)])
  func aBuildWithoutLabelsCountsByItsDockerfile(dockerfile: String, counts: Bool) throws {
    try record(Recorded(labels: "Other", dockerfile: dockerfile))
    #expect(isBlamed == counts)
  }

  @Test(arguments: [("completed", false), ("canceled", true)])
  func onlyALaterSuccessEndsTheFailure(later: String, isStillBlamed: Bool) throws {
    try record(Recorded(), Recorded(status: later, second: Self.afterFiles + 60))
    #expect(isBlamed == isStillBlamed)
  }

  @Test func aBuildOfEarlierFilesDoesNotCount() throws {
    try record(Recorded(second: 300))
    #expect(!isBlamed)
  }

  @Test func aStoppedBuilderIsNotAsked() throws {
    try record(Recorded())
    try project.answer("buildx-inspect--inspect", "Name: other\nStatus: stopped\n")
    #expect(!isBlamed)
  }
}
