import LogImport

/// Texts as people paste them, each around the same failure of the service web.
enum PasteSamples {
  static let trace = [
    "Traceback (most recent call last):", "  File \"/app/main.py\", line 3, in <module>",
    "ModuleNotFoundError: No module named 'yaml'",
  ]
  static let plain = trace.map { $0 + "\n" }.joined()
  static let prefixed = trace.map { "web-1  | " + $0 + "\n" }.joined()
  static let listing = """
    CONTAINER ID   IMAGE   STATUS          NAMES
    59d9921da0c0   web     Up 39 seconds   shop-web-1

    """

  static func each(_ front: String, _ text: String) -> String {
    text.split(separator: "\n").map { front + $0 + "\n" }.joined()
  }

  static let session = """
    me@box:~/shop$ docker compose up
    [+] Running 2/2
     ✔ Network shop_default  Created   0.1s
    Attaching to web-1
    \(prefixed)^CGracefully stopping... (press Ctrl+C again to force)
    me@box:~/shop$

    """
  static let issue = """
    ### Describe the bug

    I thought it was "no space left on device".

    ```shell
    \(prefixed)```
    - [x] I have searched the issues

    """
  static let actions = each(
    "2026-01-02T03:04:05.1234567Z ",
    """
    ##[group]Run docker compose up
    \u{1B}[36;1mdocker compose up\u{1B}[0m
    shell: /usr/bin/bash -e {0}
    ##[endgroup]
    \(prefixed)##[error]Process completed with exit code 1.
    Post job cleanup.
    """)
  static let gitLab = """
    \u{1B}[0KRunning with gitlab-runner 17.5.0 (66269445)\u{1B}[0;m
    section_start:1767323045:step_script\r\u{1B}[0KExecuting "step_script" stage
    \u{1B}[32;1m$ npm test\u{1B}[0;m
    Error: expected 1 to equal 2
    \u{1B}[32;1m$ docker compose logs\u{1B}[0;m
    \(prefixed)\u{1B}[31;1mERROR: Job failed: exit code 1

    """
  static let journal =
    "Nov 23 00:21:18 box systemd[1]: Started shop.service.\n"
    + each("Nov 23 00:21:19 box docker[812]: ", prefixed)

  /// The samples whose only piece is the prefixed trace.
  static let withPrefixes: [String] = [
    session, issue, actions, gitLab, journal, each("> ", session),
    each("test\tStart\t", actions), each("2026-01-02T03:04:05.123456Z 01O ", gitLab),
    session.replacing("\n", with: "\r\n"), session.replacing(" ", with: "\u{A0}"),
    "It fails with no space left, I think:\n\n" + prefixed + "\nAny idea?\n",
    "make: Entering directory '/shop'\n" + prefixed,
    " web Pulling \n 0a1b2c3d4e5f Pull complete \n Container shop-web-1  Created\n" + prefixed,
    "$ docker-compose up\nStep 1/2 : FROM python\nWARNING: pip runs as root\n"
      + "Creating shop_web_1 ... done\nAttaching to web-1\n" + prefixed,
  ]

  /// The pieces of a text; nil where it is no paste.
  static func pieces(_ text: String, path: String = "paste.txt") -> [PastePiece]? {
    let bytes = Array(text.utf8)
    return PasteStyle(head: bytes, path: path).map { Paste(bytes, style: $0).pieces }
  }
}

extension PastePiece {
  var text: String { String(decoding: bytes, as: UTF8.self) }
}
