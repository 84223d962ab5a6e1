import FileMismatches
import StackModel
import Testing

/// The error of a container gets an edit where the files show its reason, and none where they do not.
struct ContainerErrorTests {
  private static let node = "FROM node:22-alpine\nWORKDIR /app\n"
  private static let python = "FROM python:3.13-slim\nWORKDIR /app\n"

  private static func notInPath(_ program: String) -> String {
    "exec: \"\(program)\": executable file not found in $PATH"
  }

  @Test(arguments: [
    (["src/server.js"], #"CMD ["node", "src/server.js"]"#),
    (["Server.js"], #"CMD ["node", "Server.js"]"#),
    (["a/server.js", "b/server.js"], nil), (["server.js"], nil),
  ])
  func theCommandIsLedToTheOnlyNamesake(files: [String], edit: String?) {
    let project = WrittenProject(
      Self.node + "COPY . .\nCMD [\"node\", \"server.js\"]",
      files: Dictionary(uniqueKeysWithValues: files.map { file in (file, "") }))
    #expect(project.edit(afterError: "Error: Cannot find module '/app/server.js'") == edit)
  }

  @Test(arguments: [("rates.json", "!rates.json"), ("credentials.json", nil), (".env", nil)])
  func anIgnoredFileIsLetInUnlessItMayBeSecret(file: String, edit: String?) {
    let project = WrittenProject(
      Self.python + "COPY . .", files: [file: "", ".dockerignore": "*.json\n.env\n"])
    let error = "FileNotFoundError: [Errno 2] No such file or directory: '\(file)'"
    #expect(project.mismatch(afterError: error) != nil)
    #expect(project.edit(afterError: error) == edit)
  }

  @Test(arguments: [("main.py", "COPY rates.py /app/rates.py"), ("*.py", nil)])
  func anOwnModuleThatNoStepCopiesIsAdded(source: String, edit: String?) {
    let project = WrittenProject(
      Self.python + "COPY \(source) ./", files: ["main.py": "", "rates.py": ""])
    #expect(project.edit(afterError: "ModuleNotFoundError: No module named 'rates'") == edit)
  }

  @Test(arguments: [("shop/main.py", "CMD uvicorn shop.main:app"), ("main.py", nil)])
  func aStartModuleGetsItsPackage(file: String, edit: String?) {
    let project = WrittenProject(Self.python + "COPY . .\nCMD uvicorn main:app", files: [file: ""])
    #expect(
      project.edit(afterError: "Error loading ASGI app. Could not import module \"main\".") == edit)
  }

  @Test(arguments: [("./src:/app", true), ("./src:/app/src", false)])
  func aMountMayHideABuiltFile(mount: String, hides: Bool) {
    let project = WrittenProject(
      Self.python + "COPY . .", settings: "volumes: ['\(mount)']",
      files: ["job.py": "", "src/a.py": ""])
    let mismatch = project.mismatch(
      afterError: "python: can't open file '/app/job.py': [Errno 2] No such file")
    #expect((mismatch?.kind == .hiddenByMount) == hides)
  }

  @Test(arguments: [
    (#"CMD ["python3 job.py"]"#, notInPath("python3 job.py"), #"CMD ["python3", "job.py"]"#),
    (
      "CMD ['python3', 'job.py']", "/bin/sh: 1: [python3,: not found", #"CMD ["python3", "job.py"]"#
    ),
    (#"CMD ["serve", "$PORT"]"#, "'$PORT' is no number", #"CMD ["sh", "-c", "exec serve $PORT"]"#),
    (#"CMD ["serve", "$PORT"]"#, "the disk is full", nil),
    (#"CMD ["sh", "-c", "serve $PORT"]"#, "$PORT is not set", nil),
    (
      "ENTRYPOINT [\"python\"]\nCMD [\"python\", \"a.py\"]",
      "can't open file '/app/python': [Errno 2]", #"CMD ["a.py"]"#
    ),
    ("CMD sudo serve", "sh: 1: sudo: not found", "CMD serve"),
    ("CMD sudo -u app serve", "sh: 1: sudo: not found", nil),
  ])
  func aMalformedCommandIsRewritten(command: String, error: String, edit: String?) {
    #expect(WrittenProject(Self.python + command).edit(afterError: error) == edit)
  }

  @Test(arguments: [("  ", #"sh -c "serve --port 80""#), ("", nil)])
  func aFurtherIndentedOptionIsJoinedToItsProgram(indent: String, edit: String?) {
    let project = WrittenProject(
      Self.python, settings: "command: >\n      sh -c \"serve\n      \(indent)--port 80\"")
    #expect(project.edit(afterError: "sh: 2: --port: not found") == edit)
  }

  @Test func aRewrittenCommandKeepsItsVariables() {
    let project = WrittenProject(
      Self.python, settings: "command: login ${TOKEN} && serve", files: [".env": "TOKEN=abc"])
    #expect(
      project.edit(afterError: "login: unknown argument &&")
        == #"command: ["sh", "-c", "login ${TOKEN} && serve"]"#)
  }

  @Test(arguments: [
    (python, "RUN apt-get update && apt-get install -y ffmpeg"),
    (node, "RUN apk add --no-cache ffmpeg"),
    (node + "RUN apk add ffmpeg", nil), ("FROM example/own", nil),
  ])
  func aProgramIsInstalledByTheBasesPackageManager(dockerfile: String, edit: String?) {
    #expect(WrittenProject(dockerfile).edit(afterError: "sh: ffprobe: not found") == edit)
  }

  @Test(arguments: [
    ("/usr/local/lib", "COPY --from=0 /usr/local/bin /usr/local/bin"), ("/usr/local", nil),
  ])
  func aProgramOfAnotherStageIsCopied(copied: String, edit: String?) {
    let dockerfile =
      Self.python + "RUN pip install -r requirements.txt\n" + Self.python
      + "COPY --from=0 \(copied) \(copied)"
    #expect(WrittenProject(dockerfile).edit(afterError: Self.notInPath("gunicorn")) == edit)
  }

  @Test(arguments: [
    ("#!/bin/sh\r\n", "no such file or directory", "#!/bin/sh"),
    ("#!/bin/bash\n", "no such file or directory", "RUN apk add --no-cache bash"),
    ("#!/bin/sh\n", "no such file or directory", nil),
    ("#!/bin/sh\n", "permission denied", "RUN chmod +x /app/run.sh"),
    ("date\n", "exec format error", "#!/bin/sh"), ("#!/bin/sh\n", "exec format error", nil),
  ])
  func aScriptShowsWhyItDoesNotStart(script: String, error: String, edit: String?) {
    let project = WrittenProject(
      Self.node + "COPY . .\nCMD [\"./run.sh\"]", files: ["run.sh": script])
    #expect(project.edit(afterError: "exec ./run.sh: " + error) == edit)
  }

  @Test(arguments: [
    ("/app/cache", "", "RUN mkdir -p /app/cache && chown node /app/cache"), ("/etc/shop", "", nil),
    ("/app/cache", "volumes: [./cache:/app/cache]", nil), ("/app/cache", "user: '7'", nil),
    ("/app/a;reboot", "", nil),
  ])
  func onlyAnOwnFolderOfTheImageIsGivenToItsUser(path: String, settings: String, edit: String?) {
    let project = WrittenProject(Self.node + "USER node", settings: settings)
    #expect(project.edit(afterError: "Error: EACCES: permission denied, mkdir '\(path)'") == edit)
  }

  @Test(arguments: [
    ("flask run", "CMD flask run --host 0.0.0.0"),
    ("serve -b 127.0.0.1:80", "CMD serve -b 0.0.0.0:80"),
    ("flask run --host $HOST", nil), ("serve --db-host localhost", nil),
    ("gunicorn -c own.py a:b", nil),
  ])
  func aLoopbackListenerIsOpenedInTheCommand(command: String, edit: String?) {
    let project = WrittenProject(Self.python + "CMD " + command)
    #expect(
      project.addedLines(
        of: FailingProcess(containerOf: "api", in: project.stack).loopbackListener?.correction)
        == edit)
  }

  @Test(arguments: [("default.conf", true), ("more.conf", false)])
  func aCopiedConfigurationOfNginxGivesItsPorts(name: String, areAll: Bool) throws {
    let stack = WrittenProject(
      "FROM nginx\nCOPY site.conf /etc/nginx/conf.d/" + name,
      files: ["site.conf": "server {\nlisten 8080;\n}"]
    ).stack
    let ports = try #require(stack.services.first.flatMap(stack.listeningPorts))
    #expect(ports.ports == [8080] && ports.isComplete == areAll)
  }
}
