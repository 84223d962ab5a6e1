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

func module(
  _ name: String, _ dependencies: [Target.Dependency] = [], resources: [Resource]? = nil
) -> Target {
  .target(name: name, dependencies: dependencies, resources: resources, swiftSettings: strict)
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
  platforms: [.macOS(.v15)],
  products: [
    .executable(name: "logtriage", targets: ["logtriage"]),
    .library(name: "TriageKit", targets: ["TriageKit"]),
  ],
  targets: [
    module("Platform"),
    module("Basics"),
    module("Redaction", ["Basics"]),
    module("Findings", ["Basics", "Redaction"]),
    module("LogStream", ["Basics", "Platform"]),
    module("LogImport", ["Basics", "BuiltInPatterns", "LogStream", "Matching", "YAML"]),
    module("EvidenceFiles", ["Basics", "LogImport", "LogStream", "Platform"]),
    module("YAML", ["Basics", "JSON"]),
    module("JSON"),
    module("Matching", ["Basics", "LogStream"]),
    module("Places", ["Basics", "Findings"]),
    module("Health", ["Basics", "Findings"]),

    // `Patterns/` becomes a part of the program: the plugin has the build write it as a source. A
    // build that is planned already takes a changed plugin only when this file changes, too.
    .executableTarget(
      name: "pattern-pack", dependencies: ["Platform", "YAML"], path: "Sources/PatternPack",
      swiftSettings: strict, linkerSettings: alone),
    .plugin(
      name: "PatternPackPlugin", capability: .buildTool(), dependencies: ["pattern-pack"],
      path: "Sources/PatternPackPlugin"),
    .target(
      name: "BuiltInPatterns", dependencies: ["Basics", "YAML"],
      // A link to the folder, so that the build looks again when a file comes or goes.
      exclude: ["Patterns"], swiftSettings: strict,
      plugins: ["PatternPackPlugin"]),

    module(
      "Rules",
      [
        "Basics", "BuiltInPatterns", "Findings", "LogStream", "Matching", "Platform", "Redaction",
        "YAML",
      ]),
    module(
      "Failures",
      [
        "Basics", "BuiltInPatterns", "Findings", "Health", "LogStream", "Matching", "Places",
        "Platform", "Redaction", "Rules", "YAML",
      ]),
    module("Templates", ["Basics", "Findings", "LogStream", "Redaction"]),
    module("ComposeFile", ["Basics", "Findings", "Redaction", "YAML"]),
    module("ComposePatch", ["Basics", "ComposeFile", "Findings", "YAML"]),
    module(
      "StackModel",
      ["Basics", "BuiltInPatterns", "ComposeFile", "Docker", "Findings", "Redaction", "YAML"]),
    module(
      "ComposeChecks",
      ["Basics", "BuiltInPatterns", "ComposeFile", "Findings", "StackModel", "YAML"]),
    module("Weaviate", ["Basics", "Findings", "JSON", "Platform"]),
    module(
      "WeaviateAdmin", ["Basics", "BuiltInPatterns", "Findings", "JSON", "Platform", "Weaviate"]),
    module(
      "Docker", ["Basics", "BuiltInPatterns", "Findings", "Health", "JSON", "Matching", "YAML"]),

    module("Live", ["Basics", "Docker", "Findings", "LogStream", "Platform"]),

    module("Diagnosis", ["Basics", "Findings", "Health", "Platform", "StackModel", "YAML"]),
    module(
      "Remedies",
      [
        "Basics", "BuiltInPatterns", "ComposeChecks", "ComposeFile", "ComposePatch", "Diagnosis",
        "Docker", "Findings", "Health", "StackModel",
      ]),
    module("ReportModel", ["Basics", "Diagnosis", "Findings", "Redaction"]),
    module(
      "Rendering",
      ["Basics", "Diagnosis", "Findings", "JSON", "Redaction", "ReportModel"],
      resources: [.embedInCode("Schema/report.schema.json")]),
    module(
      "Analysis",
      [
        "Basics", "BuiltInPatterns", "ComposeChecks", "ComposeFile", "Diagnosis", "Docker",
        "EvidenceFiles", "Places",
        "Failures", "Findings", "Health", "JSON", "LogImport", "LogStream", "Platform", "Redaction",
        "Remedies", "ReportModel", "Rules", "StackModel", "Templates", "YAML",
      ]),
    module(
      "WeaviateTriage",
      [
        "Analysis", "Basics", "ComposeChecks", "ComposeFile", "ComposePatch", "Diagnosis", "Docker",
        "Findings", "JSON", "Rendering", "ReportModel", "StackModel", "Weaviate", "WeaviateAdmin",
        "BuiltInPatterns", "YAML",
      ]),
    module(
      "Collecting",
      [
        "Analysis", "Basics", "ComposeChecks", "ComposeFile", "Diagnosis", "Docker",
        "EvidenceFiles", "Failures", "Findings", "Live", "LogStream", "Platform", "Redaction",
        "Remedies", "ReportModel", "Rules", "StackModel", "Weaviate", "WeaviateTriage",
      ]),
    module(
      "Fixing",
      [
        "Analysis", "Basics", "Collecting", "ComposeFile", "Diagnosis", "Docker", "Findings",
        "JSON", "Live", "Platform", "Redaction", "Remedies", "ReportModel", "StackModel",
      ]),
    module(
      "Monitoring",
      [
        "Analysis", "Basics", "Collecting", "ComposeFile", "Diagnosis", "Docker",
        "EvidenceFiles", "Failures",
        "Findings", "Health", "Live", "LogImport", "LogStream", "Platform", "Redaction",
        "Rendering", "ReportModel", "Rules", "WeaviateTriage",
      ]),
    module(
      "TriageKit",
      [
        "Analysis", "Basics", "Diagnosis", "Findings", "Platform", "Rendering", "ReportModel",
        "Rules", "WeaviateTriage",
      ]),
    module(
      "TriageCLI",
      [
        "Analysis", "Basics", "BuiltInPatterns", "Collecting", "ComposeChecks", "ComposeFile",
        "ComposePatch", "Diagnosis", "Docker", "EvidenceFiles", "Failures", "Findings", "Fixing",
        "JSON", "Live", "LogStream", "Matching", "Monitoring", "Platform", "Redaction", "Remedies",
        "Rendering", "ReportModel", "Rules", "StackModel", "Templates", "Weaviate", "WeaviateAdmin",
        "WeaviateTriage", "YAML",
      ]),
    .executableTarget(
      name: "logtriage", dependencies: ["TriageCLI"], swiftSettings: strict, linkerSettings: alone),

    .target(
      name: "TestSupport", dependencies: [], path: "Tests/TestSupport", swiftSettings: checked),
    tests("TriageKitTests", ["TriageKit"]),
    tests("PlatformTests", ["Platform"]),
    tests("BasicsTests", ["Basics"]),
    tests("FindingsTests", ["Findings"]),
    tests(
      "LogStreamTests", ["BuiltInPatterns", "EvidenceFiles", "LogImport", "LogStream", "YAML"]),
    tests("EvidenceFilesTests", ["EvidenceFiles", "LogStream"]),
    tests("YAMLTests", ["Platform", "YAML"]),
    tests("MatchingTests", ["LogStream", "Matching"]),
    tests("RulesTests", ["BuiltInPatterns", "Findings", "LogStream", "Matching", "Rules"]),
    tests("TemplatesTests", ["Findings", "LogStream", "Templates"]),
    tests(
      "ComposeTests",
      [
        "BuiltInPatterns", "ComposeChecks", "ComposeFile", "ComposePatch", "Findings", "StackModel",
        "WeaviateTriage", "YAML",
      ]),
    tests("WeaviateTests", ["Findings", "JSON", "Weaviate", "WeaviateAdmin"]),
    tests("DockerTests", ["ComposeFile", "Docker", "Findings", "StackModel"]),
    tests("LiveTests", ["Docker", "Findings", "Live", "LogStream"]),
    tests("PlacesTests", ["Findings", "Places"]),
    tests("HealthTests", ["Findings", "Health"]),
    tests("FailuresTests", ["Failures", "Findings", "Health", "Rules", "YAML"]),
    tests("DiagnosisTests", ["Diagnosis", "Findings", "Health", "Remedies"]),
    tests(
      "RemediesTests",
      [
        "ComposeChecks", "ComposeFile", "ComposePatch", "Diagnosis", "Docker", "Findings",
        "Remedies", "StackModel",
      ]),
    tests(
      "FixTests",
      [
        "Analysis", "Collecting", "ComposeFile", "Diagnosis", "Docker", "Fixing", "Monitoring",
        "Redaction", "TriageCLI", "WeaviateTriage",
      ]),
    tests(
      "ReportTests", ["Diagnosis", "Findings", "JSON", "Redaction", "Rendering", "ReportModel"],
      exclude: ["Goldens", "Secrets"]),
    tests(
      "TriageCLITests",
      [
        "Analysis", "Collecting", "ComposeFile", "Diagnosis", "Docker", "EvidenceFiles", "Failures",
        "Findings", "Fixing", "JSON", "Live", "LogStream", "Monitoring", "Platform", "Redaction",
        "Remedies", "Rendering", "ReportModel", "Rules", "Templates", "TriageCLI", "Weaviate",
        "WeaviateTriage", "YAML",
      ], exclude: ["Goldens", "Stored"]),
  ],
  swiftLanguageModes: [.v6]
)
