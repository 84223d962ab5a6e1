// swift-tools-version: 6.3
import PackageDescription

let checked: [SwiftSetting] = [
  .treatAllWarnings(as: .error),
  .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("MemberImportVisibility"),
  .enableUpcomingFeature("InternalImportsByDefault"),
]

// Not for tests: the toolchain has no static Testing module.
let strict =
  checked + [.unsafeFlags(["-static-stdlib"], .when(platforms: [.linux], configuration: .release))]

// A release runs where no toolchain is, and starts in half the time: of 8 ms that dynamic linking of
// Foundation and ICU takes, 3 are left.
let alone: [LinkerSetting] = [
  .unsafeFlags(["-static-stdlib"], .when(platforms: [.linux], configuration: .release))
]

func module(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
  .target(name: name, dependencies: dependencies, swiftSettings: strict)
}

func tests(
  _ name: String, _ dependencies: [Target.Dependency], exclude: [String] = []
) -> Target {
  .testTarget(
    name: name, dependencies: dependencies + ["TestSupport"], exclude: exclude,
    swiftSettings: checked)
}

// Arrows point downwards only; `.ci/run` checks that no file imports what is not declared here.
let package = Package(
  name: "logtriage",
  products: [.executable(name: "logtriage", targets: ["logtriage"])],
  targets: [
    module("Findings"),
    module("LogStream"),
    module("EvidenceFiles", ["LogStream"]),
    module("YAML"),
    module("JSON"),
    module("Matching", ["LogStream"]),
    module("Health", ["Findings"]),
    module("Failures", ["Findings", "Health", "YAML"]),

    // `Patterns/` becomes a part of the program: the plugin has the build write it as a source. A
    // build that is planned already takes a changed plugin only when this file changes, too.
    .executableTarget(
      name: "pattern-pack", dependencies: ["YAML"], path: "Sources/PatternPack",
      swiftSettings: strict, linkerSettings: alone),
    .plugin(
      name: "PatternPackPlugin", capability: .buildTool(), dependencies: ["pattern-pack"],
      path: "Sources/PatternPackPlugin"),
    .target(
      name: "BuiltInPatterns", dependencies: ["YAML"],
      // A link to the folder, so that the build looks again when a file comes or goes.
      exclude: ["Patterns"], swiftSettings: strict,
      plugins: ["PatternPackPlugin"]),

    module(
      "Signatures", ["BuiltInPatterns", "Failures", "Findings", "LogStream", "Matching", "YAML"]),
    module("Templates", ["Findings", "LogStream"]),
    module("Compose", ["Findings", "YAML"]),
    module("Weaviate", ["Findings", "JSON"]),
    module("Docker", ["Findings", "Health", "JSON", "LogStream"]),

    module("Live", ["Docker", "EvidenceFiles", "Findings", "LogStream"]),

    module("Diagnosis", ["Findings", "Health", "YAML"]),
    module("Remedies", ["Compose", "Diagnosis", "Findings"]),
    .target(
      name: "Report", dependencies: ["Diagnosis", "Findings"],
      exclude: ["Schema/report.schema.json"], swiftSettings: strict),
    module(
      "TriageCLI",
      [
        "Compose", "Diagnosis", "Docker", "EvidenceFiles", "Failures", "Findings", "Health", "JSON",
        "Live", "LogStream", "Matching", "Remedies", "Report", "Signatures", "Templates",
        "Weaviate", "YAML",
      ]),
    .executableTarget(
      name: "logtriage", dependencies: ["TriageCLI"], swiftSettings: strict, linkerSettings: alone),

    .target(
      name: "TestSupport", dependencies: [], path: "Tests/TestSupport", swiftSettings: checked),
    tests("FindingsTests", ["Findings"]),
    tests("LogStreamTests", ["EvidenceFiles", "LogStream"]),
    tests("EvidenceFilesTests", ["EvidenceFiles", "LogStream"]),
    tests("YAMLTests", ["YAML"]),
    tests("MatchingTests", ["Matching", "LogStream"]),
    tests("SignaturesTests", ["Signatures", "Findings", "LogStream", "Matching", "YAML"]),
    tests("TemplatesTests", ["Templates", "Findings", "LogStream"]),
    tests("ComposeTests", ["Compose", "Findings", "YAML"]),
    tests("WeaviateTests", ["Weaviate", "Findings", "JSON"]),
    tests("DockerTests", ["Docker", "Findings", "LogStream"]),
    tests("LiveTests", ["Live", "Docker", "Findings"]),
    tests("HealthTests", ["Health", "Findings"]),
    tests("FailuresTests", ["Failures", "Findings", "Health", "YAML"]),
    tests("DiagnosisTests", ["Diagnosis", "Findings", "Health", "YAML"]),
    tests("RemediesTests", ["Remedies", "Compose", "Diagnosis", "Findings"]),
    tests("FixTests", ["TriageCLI", "Compose", "Diagnosis", "Docker", "Report"]),
    tests("ReportTests", ["Report", "Diagnosis", "Findings"], exclude: ["Goldens", "Secrets"]),
    tests(
      "TriageCLITests",
      [
        "Compose", "Diagnosis", "Docker", "EvidenceFiles", "Failures", "Findings", "Live",
        "LogStream", "Report", "Signatures", "Templates", "TriageCLI", "Weaviate", "YAML",
      ], exclude: ["Goldens", "Stored"]),
  ],
  swiftLanguageModes: [.v6]
)
