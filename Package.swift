// swift-tools-version: 6.3
import PackageDescription

// Only the line tables that a crash needs for its file and line, and no index of the system's modules.
let lessDebugInformation = ["-Xfrontend", "-gline-tables-only", "-index-ignore-system-modules"]

// The compiler's checks of its own output take a twelfth of a debug build. A release build keeps them.
let noSelfChecks = ["-Xfrontend", "-disable-llvm-verify", "-Xfrontend", "-sil-verify-none"]
// The hash of each file's LLVM code saves nothing in a first build.
let noCodeHashes = ["-Xfrontend", "-disable-incremental-llvm-codegen"]
let fastDebug = lessDebugInformation + noSelfChecks + noCodeHashes

// A third faster from scratch, but only SwiftPM's native build system can compile this way.
let wholeModule = [
  "-whole-module-optimization", "-num-threads", "2", "-no-emit-module-separately-wmo",
  "-disable-batch-mode",
]

// LOGTRIAGE_BUILD chooses the debug build. The default leaves the compiler's mode as it is.
let debugBuild: String? = Context.environment["LOGTRIAGE_BUILD"]
let debugSettings: [SwiftSetting] =
  switch debugBuild {
  case "debugger": []
  case "ci":
    [
      .treatAllWarnings(as: .error),
      .unsafeFlags(fastDebug + wholeModule, .when(configuration: .debug)),
    ]
  default: [.unsafeFlags(fastDebug, .when(configuration: .debug))]
  }

let checked: [SwiftSetting] =
  debugSettings + [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("InternalImportsByDefault"),
  ]

// Debug information would take a fifth of a release build's time.
let production = checked + [.unsafeFlags(["-Xfrontend", "-gnone"], .when(configuration: .release))]

// A failed test names its file and line by itself.
let testSettings: [SwiftSetting] =
  debugBuild == "debugger" ? checked : checked + [.unsafeFlags(["-Xfrontend", "-gnone"])]

// Installing means building, and the optimiser takes nine tenths of that time. These modules take
// a few milliseconds of a diagnosis each, and leave loops over a log's bytes to the others.
let unoptimized: Set = [
  "ComposePatch", "Docker", "FileMismatches", "ComposeChecks", "Remedies", "ReportModel",
  "Rendering", "Weaviate", "WeaviateAdmin", "WeaviateTriage", "Fixing", "TriageKit", "TriageCLI",
]

// These small modules loop over bytes. Optimising them saves the tests far more time than it takes.
let alwaysOptimized: Set = ["Basics", "JSON", "Matching"]

func optimization(of module: String) -> [SwiftSetting] {
  if unoptimized.contains(module) {
    return [.unsafeFlags(["-Onone"], .when(configuration: .release))]
  }
  guard alwaysOptimized.contains(module), debugBuild != "debugger" else { return [] }
  return [.unsafeFlags(["-O"], .when(configuration: .debug))]
}

// A release runs where no toolchain is, and starts in half the time: of 8 ms that dynamic linking of
// Foundation and ICU takes, 3 are left. Only for the program: a library that is compiled this way
// cannot be linked by a package that uses it.
let staticRuntime = ["-static-stdlib"]
let linuxRelease = BuildSettingCondition.when(platforms: [.linux], configuration: .release)

/// The name of the target in the folder `LAYER/NAME`.
func name(of folder: String) -> String { String(folder.drop { $0 != "/" }.dropFirst()) }

func module(
  _ folder: String, _ dependencies: [Target.Dependency] = [], resources: [Resource]? = nil
) -> Target {
  .target(
    name: name(of: folder), dependencies: dependencies, path: "Sources/\(folder)",
    resources: resources,
    swiftSettings: production + optimization(of: name(of: folder)))
}

func tests(
  _ folder: String, _ dependencies: [Target.Dependency], exclude: [String] = []
) -> Target {
  .testTarget(
    name: name(of: folder), dependencies: dependencies + ["TestSupport"],
    path: "Tests/Unit/\(folder)", exclude: exclude,
    swiftSettings: testSettings)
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
    module("Core/Basics"),
    module("Core/CLibrary"),
    module("Core/Essentials"),
    module("Core/Platform", ["CLibrary"]),
    module("Core/JSON", ["Basics"]),
    module("Core/YAML", ["Basics", "JSON"]),
    module("Core/Redaction", ["Basics", "BuiltInPatterns", "Essentials"]),
    module("Core/Findings", ["Basics", "Redaction"]),
    // `Patterns/` becomes a part of the program: the plugin has the build write it as a source. A
    // build that is planned already takes a changed plugin only when this file changes, too.
    .executableTarget(
      name: "pattern-pack", dependencies: ["Platform", "YAML"], path: "Sources/Core/PatternPack",
      swiftSettings: production),
    .plugin(
      name: "PatternPackPlugin", capability: .buildTool(), dependencies: ["pattern-pack"],
      path: "Sources/Core/PatternPackPlugin"),
    .target(
      name: "BuiltInPatterns", dependencies: ["Basics", "YAML"],
      path: "Sources/Core/BuiltInPatterns",
      // A link to the folder, so that the build looks again when a file comes or goes.
      exclude: ["Patterns"], swiftSettings: production,
      plugins: ["PatternPackPlugin"]),

    module("Logs/LogStream", ["Basics", "Platform"]),
    module("Logs/Matching", ["Basics", "LogStream"]),
    module("Logs/LogImport", ["Basics", "BuiltInPatterns", "LogStream", "Matching", "YAML"]),
    module("Logs/EvidenceFiles", ["Basics", "LogImport", "LogStream", "Platform"]),
    module("Logs/Templates", ["Basics", "Findings", "LogStream", "Redaction"]),
    module(
      "Logs/Rules",
      [
        "Basics", "BuiltInPatterns", "Essentials", "Findings", "LogStream", "Matching", "Platform",
        "Redaction", "YAML",
      ]),
    module(
      "Logs/Interpretation",
      [
        "Basics", "BuiltInPatterns", "Findings", "LogStream", "Matching", "Redaction", "Rules",
        "YAML",
      ]),

    module("Symptoms/Health", ["Basics", "BuiltInPatterns", "Findings", "Platform", "YAML"]),
    module("Symptoms/Incidents", ["Basics", "Findings", "Health", "Platform"]),
    module(
      "Symptoms/Places",
      ["Basics", "BuiltInPatterns", "Findings", "Interpretation", "Platform", "YAML"]),
    module(
      "Symptoms/Failures",
      [
        "Basics", "BuiltInPatterns", "Findings", "Health", "Incidents", "Interpretation",
        "LogStream", "Matching", "Places", "Platform", "Redaction", "Rules", "YAML",
      ]),

    module("Stack/Builds", ["Basics", "BuiltInPatterns", "JSON", "YAML"]),
    module("Stack/ComposeFile", ["Basics", "BuiltInPatterns", "Findings", "Redaction", "YAML"]),
    module("Stack/ComposePatch", ["Basics", "ComposeFile", "Findings", "YAML"]),
    module(
      "Stack/Docker",
      ["Basics", "BuiltInPatterns", "Findings", "Health", "JSON", "Matching", "YAML"]),
    module(
      "Stack/StackModel",
      [
        "Basics", "Builds", "BuiltInPatterns", "ComposeFile", "Docker", "Findings", "Redaction",
        "YAML",
      ]),
    module(
      "Stack/FileMismatches",
      [
        "Basics", "Builds", "BuiltInPatterns", "ComposeFile", "Docker", "Findings", "Matching",
        "Redaction", "Rules", "StackModel", "YAML",
      ]),
    module(
      "Stack/ComposeChecks",
      [
        "Basics", "Builds", "BuiltInPatterns", "ComposeFile", "FileMismatches", "Findings",
        "StackModel", "YAML",
      ]),

    module(
      "Input/Intake",
      [
        "Basics", "Builds", "BuiltInPatterns", "ComposeFile", "Docker", "Essentials",
        "EvidenceFiles", "Failures", "FileMismatches", "Findings", "Health", "Interpretation",
        "JSON", "LogImport", "LogStream", "Matching", "Platform", "Redaction", "Rules",
        "StackModel", "Templates", "YAML",
      ]),
    module(
      "Input/Viewing",
      [
        "Basics", "Docker", "EvidenceFiles", "Findings", "Intake", "Interpretation", "LogImport",
        "LogStream",
        "Platform", "Redaction", "Rules",
      ]),

    module(
      "Causes/Diagnosis",
      ["Basics", "BuiltInPatterns", "Findings", "Health", "Platform", "StackModel", "YAML"]),
    module(
      "Causes/Remedies",
      [
        "Basics", "Builds", "BuiltInPatterns", "ComposeChecks", "ComposeFile", "ComposePatch",
        "Diagnosis", "Docker", "FileMismatches", "Findings", "Health", "StackModel", "YAML",
      ]),
    module(
      "Causes/CauseSources",
      [
        "Basics", "Builds", "BuiltInPatterns", "ComposeChecks", "ComposeFile", "Diagnosis",
        "Docker", "Failures", "FileMismatches", "Findings", "Health", "Intake", "Interpretation",
        "LogStream", "Places", "Redaction", "Remedies", "Rules", "StackModel", "YAML",
      ]),

    module(
      "Report/ReportModel", ["Basics", "BuiltInPatterns", "Diagnosis", "Findings", "Redaction"]),
    module(
      "Report/Rendering",
      ["Basics", "Diagnosis", "Findings", "Interpretation", "JSON", "Redaction", "ReportModel"],
      resources: [
        .embedInCode("Schema/report.schema.json"), .embedInCode("HTML/page.css"),
        .embedInCode("HTML/page.js"),
      ]),
    module(
      "Report/Analysis",
      [
        "Basics", "Builds", "BuiltInPatterns", "CauseSources", "ComposeChecks", "ComposeFile",
        "Diagnosis", "Docker", "EvidenceFiles", "Failures", "FileMismatches", "Findings", "Health",
        "Incidents", "Intake", "Interpretation", "JSON", "LogImport", "LogStream", "Matching",
        "Places",
        "Platform", "Redaction", "Remedies", "ReportModel", "Rules", "StackModel", "Templates",
        "Viewing", "YAML",
      ]),

    module(
      "Weaviate/Weaviate",
      ["Basics", "BuiltInPatterns", "Essentials", "Findings", "JSON", "Platform", "YAML"]),
    module("Weaviate/WeaviateCopy", ["Basics", "JSON", "Weaviate"]),
    module(
      "Weaviate/WeaviateAdmin",
      [
        "Basics", "BuiltInPatterns", "Findings", "JSON", "Platform", "StackModel", "Weaviate",
        "WeaviateCopy",
      ]),
    module(
      "Weaviate/WeaviateTriage",
      [
        "Analysis", "Basics", "BuiltInPatterns", "ComposeChecks", "ComposeFile", "ComposePatch",
        "Diagnosis", "Docker", "Findings", "Intake", "JSON", "Redaction", "Remedies", "Rendering",
        "ReportModel", "StackModel", "Weaviate", "WeaviateAdmin", "WeaviateCopy", "YAML",
      ]),

    module(
      "Engine/Live",
      ["Basics", "Docker", "Essentials", "Findings", "JSON", "LogStream", "Platform"]),
    module(
      "Engine/Collecting",
      [
        "Analysis", "Basics", "Builds", "BuiltInPatterns", "CauseSources", "ComposeChecks",
        "ComposeFile", "Diagnosis", "Docker", "Essentials", "EvidenceFiles", "Failures",
        "FileMismatches", "Findings", "Health", "Intake", "Interpretation", "JSON", "Live",
        "LogImport", "LogStream", "Places", "Platform", "Redaction", "Remedies", "Rendering",
        "ReportModel", "Rules", "StackModel", "Weaviate", "WeaviateAdmin", "WeaviateTriage", "YAML",
      ]),
    module(
      "Engine/Monitoring",
      [
        "Analysis", "Basics", "Collecting", "ComposeFile", "Diagnosis", "Docker", "Essentials",
        "EvidenceFiles", "Failures", "Findings", "Health", "Intake", "Interpretation", "Live",
        "LogImport", "LogStream", "Platform", "Redaction", "Rendering", "ReportModel", "Rules",
        "Viewing", "WeaviateTriage",
      ]),
    module(
      "Engine/Fixing",
      [
        "Analysis", "Basics", "BuiltInPatterns", "Collecting", "ComposeFile", "Diagnosis", "Docker",
        "Essentials", "Findings", "Health", "Intake", "JSON", "Live", "Platform", "Redaction",
        "Remedies",
        "ReportModel", "StackModel",
      ],
      resources: [
        "basics", "helper", "containers", "checks", "archives", "members", "cluster", "restore",
        "transfer", "commands",
      ].map { name in .embedInCode("Snapshots/Script/\(name).sh") }),

    module(
      "Program/TriageKit",
      [
        "Analysis", "Basics", "Collecting", "Diagnosis", "Essentials", "Findings", "Intake",
        "Platform", "Rendering", "ReportModel", "Rules", "WeaviateTriage",
      ]),
    module(
      "Program/TriageCLI",
      [
        "Analysis", "Basics", "Builds", "BuiltInPatterns", "Collecting", "ComposeChecks",
        "ComposeFile", "ComposePatch", "Diagnosis", "Docker", "Essentials", "EvidenceFiles",
        "Failures", "Findings", "Fixing", "Intake", "Interpretation", "JSON", "Live", "LogStream",
        "Matching", "Monitoring", "Platform", "Redaction", "Remedies", "Rendering", "ReportModel",
        "Rules", "StackModel", "Templates", "Viewing", "Weaviate", "WeaviateAdmin", "WeaviateCopy",
        "WeaviateTriage", "YAML",
      ]),
    .executableTarget(
      name: "logtriage", dependencies: ["Essentials", "TriageCLI"],
      path: "Sources/Program/logtriage",
      swiftSettings: production + [.unsafeFlags(staticRuntime, linuxRelease)],
      linkerSettings: [.unsafeFlags(staticRuntime, linuxRelease)]),

    .target(
      name: "TestSupport", dependencies: [], path: "Tests/TestSupport", swiftSettings: checked),
    tests("Core/BasicsTests", ["Basics"]),
    tests("Core/PlatformTests", ["Platform"]),
    tests("Core/YAMLTests", ["Platform", "YAML"]),
    tests("Core/FindingsTests", ["Findings"]),
    tests(
      "Logs/LogStreamTests", ["BuiltInPatterns", "EvidenceFiles", "LogImport", "LogStream", "YAML"]),
    tests("Logs/MatchingTests", ["LogStream", "Matching"]),
    tests("Logs/EvidenceFilesTests", ["EvidenceFiles", "LogStream"]),
    tests("Logs/TemplatesTests", ["Findings", "LogStream", "Templates"]),
    tests("Logs/RulesTests", ["BuiltInPatterns", "Findings", "LogStream", "Matching", "Rules"]),
    tests("Logs/InterpretationTests", ["Findings", "Interpretation", "LogStream", "Rules"]),
    tests("Symptoms/HealthTests", ["Findings", "Health", "Incidents"]),
    tests("Symptoms/PlacesTests", ["Findings", "Places"]),
    tests(
      "Symptoms/FailuresTests",
      [
        "Failures", "Findings", "Health", "Incidents", "Interpretation", "LogStream", "Rules",
        "YAML",
      ]),
    tests(
      "Stack/ComposeTests",
      [
        "BuiltInPatterns", "ComposeChecks", "ComposeFile", "ComposePatch", "Findings", "StackModel",
        "WeaviateTriage", "YAML",
      ], exclude: ["Goldens"]),
    tests(
      "Stack/BuildsTests",
      ["Basics", "Builds", "ComposeFile", "FileMismatches", "Findings", "StackModel", "YAML"]),
    tests("Stack/DockerTests", ["ComposeFile", "Docker", "Findings", "StackModel"]),
    tests(
      "Causes/DiagnosisTests", ["Diagnosis", "Findings", "Health", "Incidents", "Remedies", "YAML"]),
    tests(
      "Causes/CauseSourcesTests",
      [
        "Builds", "CauseSources", "ComposeFile", "Diagnosis", "Docker", "Failures", "Findings",
        "Health", "Intake", "Interpretation", "StackModel",
      ]),
    tests(
      "Causes/RemediesTests",
      [
        "Builds", "BuiltInPatterns", "ComposeChecks", "ComposeFile", "ComposePatch", "Diagnosis",
        "Docker", "Findings",
        "Remedies", "StackModel", "YAML",
      ]),
    tests(
      "Report/ReportTests",
      ["Analysis", "Diagnosis", "Findings", "JSON", "Redaction", "Rendering", "ReportModel"],
      exclude: ["Goldens", "Secrets"]),
    tests(
      "Weaviate/WeaviateTests",
      ["Findings", "JSON", "StackModel", "Weaviate", "WeaviateAdmin", "WeaviateCopy"]),
    tests("Engine/LiveTests", ["Docker", "Findings", "Live", "LogStream"]),
    tests(
      "Engine/FixTests",
      [
        "Analysis", "Collecting", "ComposeFile", "Diagnosis", "Docker", "Findings", "Fixing",
        "Intake", "Monitoring", "Redaction", "Remedies", "StackModel", "TriageCLI",
        "WeaviateTriage",
      ]),
    tests("Program/TriageKitTests", ["TriageKit"]),
    tests(
      "Program/TriageCLITests",
      [
        "Analysis", "Collecting", "ComposeFile", "Diagnosis", "Docker", "EvidenceFiles", "Failures",
        "Findings", "Fixing", "Intake", "JSON", "Live", "LogStream", "Monitoring", "Platform",
        "Redaction", "Remedies", "Rendering", "ReportModel", "Rules", "Templates", "TriageCLI",
        "Viewing", "Weaviate", "WeaviateTriage", "YAML",
      ], exclude: ["Goldens", "Stored"]),
  ],
  swiftLanguageModes: [.v6]
)
