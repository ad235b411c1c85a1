// swift-tools-version: 6.2
import PackageDescription

/// `scripts/fuzz` asks for the fuzzer, and for libFuzzer's instrumentation in Byline's own modules.
let wantsFuzzer = Context.environment["BYLINE_FUZZ"] != nil
let instrumentation: [SwiftSetting] = wantsFuzzer ? [.unsafeFlags(["-sanitize=fuzzer"])] : []

/// Only in CI, so that a newer Swift's deprecation cannot stop a user's build.
let warningsAsErrors: [SwiftSetting] =
    Context.environment["CI"] == "true" ? [.treatAllWarnings(as: .error)] : []

let strict: [SwiftSetting] =
    instrumentation + [
        .swiftLanguageMode(.v6),
        .enableUpcomingFeature("ExistentialAny"),
        .enableUpcomingFeature("InternalImportsByDefault"),
        .enableUpcomingFeature("MemberImportVisibility"),
    ] + warningsAsErrors

let nio: [Target.Dependency] = [
    .product(name: "NIOCore", package: "swift-nio"),
    .product(name: "NIOPosix", package: "swift-nio"),
]
let logging: Target.Dependency = .product(name: "Logging", package: "swift-log")
let system: Target.Dependency = .product(name: "SystemPackage", package: "swift-system")
let subprocess: Target.Dependency = .product(name: "Subprocess", package: "swift-subprocess")
let files: [Target.Dependency] = ["FileFacts", "SystemAccess", system]
let certificates: [Target.Dependency] = [
    .product(name: "SwiftASN1", package: "swift-asn1"),
    .product(name: "X509", package: "swift-certificates"),
]
let documentShell: [Target.Dependency] =
    files + ["BylineClient", "DocumentIO", "DocumentNames", "Documents", "FolderIdentity"]
let crypto: Target.Dependency = .product(name: "Crypto", package: "swift-crypto")
let argumentParser: Target.Dependency = .product(
    name: "ArgumentParser", package: "swift-argument-parser")
let http: Target.Dependency = .product(name: "NIOHTTP1", package: "swift-nio")
let lifecycle: Target.Dependency = .product(
    name: "ServiceLifecycle", package: "swift-service-lifecycle")
let signals: Target.Dependency = .product(name: "UnixSignals", package: "swift-service-lifecycle")
let grdb: Target.Dependency = .product(name: "GRDB", package: "GRDB.swift")
let protobuf: Target.Dependency = .product(name: "SwiftProtobuf", package: "swift-protobuf")
let tls: Target.Dependency = .product(name: "NIOSSL", package: "swift-nio-ssl")

func name(of path: String) -> String { String(path.split(separator: "/").last ?? "") }

/// A Swift module at a path below `top`, named like its folder.
func module(
    _ path: String, below top: String = "Sources", named other: String? = nil,
    on dependencies: [Target.Dependency] = [],
    exclude: [String] = [], plugins: [Target.PluginUsage] = []
) -> Target {
    .target(
        name: other ?? name(of: path), dependencies: dependencies,
        path: top + "/" + path, exclude: exclude, swiftSettings: strict, plugins: plugins)
}

func program(_ path: String, below top: String = "Sources", on dependencies: [Target.Dependency])
    -> Target
{
    .executableTarget(
        name: name(of: path), dependencies: dependencies, path: top + "/" + path,
        swiftSettings: strict)
}

let layerNames = ["Values", "Membership", "Peers", "Log", "Claims", "Locking"]

/// A layer of the core. It can use only those below it, and must name them all: SwiftPM does not
/// rebuild a module when a type changes that it gets through another module's export.
func layer(_ name: String) -> Target {
    module("Core/Newsroom/" + name, named: "Newsroom" + name, on: layers(below: name))
}

func layers(below name: String) -> [Target.Dependency] {
    layerNames.prefix { $0 != name }.map { .target(name: "Newsroom" + $0) } + [
        "Vocabulary", "Replication",
    ]
}

/// `Newsroom` with the layers that it exports, which its users must name for the same reason.
let newsroom: [Target.Dependency] =
    ["Newsroom"] + layerNames.map { .target(name: "Newsroom" + $0) }

func systemLibrary(_ name: String, _ pkgConfig: String, from package: String) -> Target {
    .systemLibrary(
        name: name, path: "Sources/Support/" + name, pkgConfig: pkgConfig,
        providers: [.apt([package])])
}

/// Tests run once: optimising them would take longer.
func tests(_ path: String, on dependencies: [Target.Dependency] = [], exclude: [String] = [])
    -> Target
{
    .testTarget(
        name: name(of: path), dependencies: dependencies, path: "Tests/" + path,
        exclude: exclude,
        swiftSettings: strict + [.unsafeFlags(["-Onone"], .when(configuration: .release))])
}

let core: [Target] = [
    module("Core/Redux", exclude: ["Redux.docc"]),
    module("Core/Replication"),
    module("Core/Vocabulary"),
    layer("Values"),
    layer("Membership"),
    layer("Peers"),
    layer("Log"),
    layer("Claims"),
    layer("Locking"),
    module(
        "Core/Newsroom/Store", named: "Newsroom", on: layers(below: "Store") + ["Redux"]),
]

let daemon: [Target] = [
    module(
        "Daemon/Wire", on: ["NewsroomValues", "Replication", crypto, protobuf],
        exclude: ["byline.proto", "Format1/format1.proto"]),
    module("Daemon/Pairing", on: ["BylineClient", "Vocabulary", crypto]),
    module("Daemon/Discovery", on: files + ["CAvahi", logging]),
    module(
        "Daemon/Transport",
        on: files + nio + certificates + [
            "AcceptPause", "NewsroomValues", "Replication", logging, crypto, tls,
            .product(name: "NIOTLS", package: "swift-nio"),
        ]),
    module(
        "Daemon/Storage",
        on: files + ["NewsroomValues", "Replication", "Wire", crypto, grdb]),
    module(
        "Daemon/LocalAPI",
        on: files + nio + [
            "AcceptPause", "BylineClient", "Languages", "Web", logging, crypto, http, lifecycle,
        ],
        exclude: ["openapi.yaml"]),
    module("Daemon/Hooks", on: files + ["BylineClient", subprocess, logging]),
    module(
        "Daemon/Notifications",
        on: files + ["BylineClient", "CDBus", "Languages", logging]),
    module("Daemon/Logind", on: ["CDBus", logging]),
    module(
        "Daemon/Node",
        on: nio + newsroom + [
            "BylineClient", "Discovery", "Redux", "Replication", "Storage", "Transport",
            "Wire", logging, crypto,
        ]),
    module(
        "Daemon/NewsroomAPI",
        on: files + newsroom + [
            "BylineClient", "FolderIdentity", "Hooks", "Languages", "LocalAPI", "Node",
            "Notifications", "Pairing", "Redux", "Replication", "Storage", "Transport", "Wire",
            logging, .product(name: "NIOCore", package: "swift-nio"), lifecycle,
        ]),
    module(
        "Daemon/Doctor",
        on: files + newsroom + [
            "BylineClient", "Discovery", "FolderIdentity", "Languages", "Replication",
            "Storage", "Transport", "Wire", subprocess,
        ]),
    module(
        "Daemon/Seats",
        on: files + nio + certificates + [
            "BylineClient", "Languages", "LocalAPI", "QRCodes", "Vocabulary", subprocess, logging,
            crypto, http, lifecycle, tls,
        ]),
    program(
        "Daemon/bylined",
        on: files + nio + newsroom + [
            "BylineClient", "CMalloc", "CSpawn", "CStartup", "Discovery", "Doctor", "Hooks",
            "Languages", "LocalAPI", "Logind", "NewsroomAPI", "Node", "Notifications",
            "Pairing", "Redux", "Replication", "Seats", "Storage", "Transport", "TypedNames",
            "Wire", subprocess, argumentParser, logging,
            .product(name: "TOMLKit", package: "TOMLKit"), lifecycle, signals,
        ]),
]

let clients: [Target] = [
    module(
        "Client/BylineClient", on: files + nio + ["Languages", "Vocabulary", http],
        exclude: ["BylineClient.docc"]),
    module("Client/DocumentNames", on: ["FileFacts"]),
    module("Client/FolderIdentity", on: files + ["BylineClient", "DocumentNames", crypto]),
    module("Client/Opener", on: ["BylineClient", "HelperPrograms"]),
    module("Client/TypedNames", on: ["BylineClient", "Vocabulary"]),
    program(
        "Client/byline",
        on: files + [
            "Agents", "BylineClient", "CStartup", "DocumentIO", "DocumentNames", "Documents",
            "EditorActions", "FolderIdentity", "Folders", "HelperPrograms", "JSONRPC",
            "LanguageServer", "Languages", "Opener", "QRCodes", "TypedNames", "Vocabulary",
            argumentParser, signals,
        ]),
    module(
        "Web",
        exclude: [
            "example", "redux/package.json", "redux/byline-redux.d.ts", "redux/testing.js",
            "redux/testing.d.ts", "redux/socket.d.ts", "redux/react.js", "redux/react.d.ts",
        ], plugins: ["EmbedFiles"]),
]

let editing: [Target] = [
    module("Editing/Documents", on: ["BylineClient", "DocumentNames", "FileFacts"]),
    module(
        "Editing/DocumentIO",
        on: files + [
            "BylineClient", "DocumentNames", "Documents", "FolderIdentity", crypto,
        ]),
    module("Editing/Folders", on: documentShell + ["CFanotify", "CSpawn", "Languages"]),
    module("Editing/JSONRPC", on: ["BylineClient"]),
    module("Editing/LanguageServer", on: documentShell + ["JSONRPC", "Languages"]),
    module("Editing/Agents", on: documentShell + ["JSONRPC"]),
    module(
        "Editing/EditorActions",
        on: documentShell + ["Folders", "Languages", "Opener", subprocess]),
]

let simulation: [Target] = [
    module(
        "Simulation/Simulator", below: "Tests",
        on: newsroom + [
            "Redux", "Replication", "Wire",
            .product(name: "HeapModule", package: "swift-collections"),
        ]),
    module(
        "Simulation/DocumentSimulator", below: "Tests",
        on: newsroom + [
            "BylineClient", "DocumentNames", "Documents", "FileFacts", "NewsroomAPI",
            "Replication", "Simulator",
        ]),
    program(
        "Simulation/simulate", below: "Tests",
        on: files + newsroom + ["DocumentSimulator", "Simulator", argumentParser]),
]

let support: [Target] = [
    module("Support/AcceptPause", on: [logging, .product(name: "NIOCore", package: "swift-nio")]),
    module("Languages", exclude: ["po", "python"], plugins: ["EmbedFiles"]),
    module("Support/FileFacts"),
    module("Support/SystemAccess", on: ["CAttributes", "FileFacts", system]),
    module("Support/HelperPrograms", on: files + [subprocess]),
    module("Support/QRCodes", on: ["CQREncode"]),
    // SwiftPM warns of -D_REENTRANT in Avahi's pkg-config files, so the header names the packages.
    .systemLibrary(name: "CAttributes", path: "Sources/Support/CAttributes"),
    .systemLibrary(name: "CAvahi", path: "Sources/Support/CAvahi"),
    systemLibrary("CDBus", "dbus-1", from: "libdbus-1-dev"),
    systemLibrary("CQREncode", "libqrencode", from: "libqrencode-dev"),
    .systemLibrary(name: "CFanotify", path: "Sources/Support/CFanotify"),
    .systemLibrary(name: "CMalloc", path: "Sources/Support/CMalloc"),
    .systemLibrary(name: "CSpawn", path: "Sources/Support/CSpawn"),
    .target(name: "CStartup", path: "Sources/Support/CStartup", publicHeadersPath: "."),
    .plugin(name: "EmbedFiles", capability: .buildTool(), path: "Sources/Support/EmbedFiles"),
]

let apiSupport: [Target.Dependency] = ["APITestSupport", "BylineClient", "TestSupport"]

let testTargets: [Target] = [
    .target(name: "CSerialTests", path: "Tests/Support/CSerialTests", publicHeadersPath: "."),
    .target(
        name: "TestSupport", dependencies: [subprocess, system, "CDBus", "CSerialTests"],
        path: "Tests/Support/TestSupport", exclude: ["lib_Testing_Foundation.so"],
        swiftSettings: strict,
        linkerSettings: [
            .unsafeFlags(["-L", Context.packageDirectory + "/Tests/Support/TestSupport"])
        ]),
    .target(
        name: "APITestSupport",
        dependencies: nio + ["BylineClient", "LocalAPI", "TestSupport", logging, lifecycle],
        path: "Tests/Support/APITestSupport", swiftSettings: strict),
    tests("Client/LanguagesTests", on: ["BylineClient", "Languages"]),
    tests("Core/ReduxTests", on: ["Redux"]),
    tests("Core/VocabularyTests", on: ["BylineClient", "QRCodes", "TestSupport", "Vocabulary"]),
    tests("Core/ReplicationTests", on: newsroom + ["Replication", "TestSupport"]),
    tests("Core/NewsroomTests", on: newsroom + ["Redux", "Replication", "TestSupport", "Wire"]),
    tests("Daemon/WireTests", on: newsroom + ["Replication", "TestSupport", "Wire", crypto]),
    tests("Daemon/PairingTests", on: ["BylineClient", "Pairing", "Vocabulary"]),
    tests("Daemon/DiscoveryTests", on: ["Discovery", "TestSupport", logging]),
    tests(
        "Daemon/TransportTests",
        on: nio + newsroom + [
            "Replication", "TestSupport", "Transport", logging, crypto, system, tls,
        ]),
    tests(
        "Daemon/StorageTests",
        on: files + newsroom + [
            "Replication", "Storage", "TestSupport", "Wire", grdb,
        ]),
    tests("Daemon/LocalAPITests", on: files + nio + apiSupport + ["LocalAPI", "Web", logging]),
    tests("Client/ClientTests", on: files + apiSupport + newsroom + ["Replication"]),
    tests("Client/CommandTests", on: ["BylineClient", "byline", argumentParser]),
    tests("Tidy/ManualTests", on: apiSupport),
    tests("Web/WebTests", on: ["TestSupport", "Web"], exclude: ["redux"]),
    tests("Daemon/SeatsTests", on: files + ["BylineClient", "Seats", logging]),
    tests("Daemon/HooksTests", on: ["BylineClient", "Hooks", "TestSupport", logging]),
    tests(
        "Daemon/NotificationsTests", on: ["BylineClient", "Notifications", "TestSupport", logging]),
    tests(
        "Editing/FoldersTests",
        on: documentShell + ["Agents", "EditorActions", "Folders", "TestSupport"]),
    tests(
        "Editing/LanguageServerTests",
        on: newsroom + ["Documents", "JSONRPC", "LanguageServer", "TestSupport"]),
    tests("Daemon/LogindTests", on: ["Logind", "TestSupport", logging]),
    tests(
        "Daemon/DoctorTests",
        on: files + newsroom + ["BylineClient", "Doctor", "Transport"]),
    tests(
        "Daemon/BylinedTests",
        on: files + newsroom + [
            "BylineClient", "LocalAPI", "NewsroomAPI", "Replication", "Simulator",
            "bylined", argumentParser,
        ], exclude: ["wording.txt"]),
    tests(
        "Releases/ReleaseTests",
        on: newsroom + ["Redux", "Replication", "Storage", "TestSupport", "Wire", grdb, protobuf]),
    tests("Tidy/TidyTests", on: ["TestSupport"]),
    tests(
        "Daemon/DaemonTests",
        on: documentShell + nio + newsroom + [
            "APITestSupport", "Agents", "EditorActions", "Folders", "Hooks", "JSONRPC",
            "LanguageServer", "LocalAPI", "NewsroomAPI", "Node", "Notifications",
            "Replication", "Storage", "TestSupport", "Transport", "TypedNames", "Vocabulary",
            "Wire", "bylined", argumentParser, crypto, logging, lifecycle,
        ], exclude: ["Commands/day.txt"]),
    tests(
        "Editing/DocumentsTests",
        on: [
            "BylineClient", "DocumentNames", "DocumentSimulator", "Documents", "FileFacts",
            "TestSupport",
        ],
        exclude: ["file-events.txt"]),
    tests(
        "Simulation/SimulatorTests",
        on: newsroom + [
            "Redux", "Replication", "Simulator", "Storage", "TestSupport", "Wire",
            "simulate",
        ], exclude: ["Regressions"]),
]

let fuzzer: Target = .executableTarget(
    name: "Fuzzer",
    dependencies: nio + newsroom + [
        "Agents", "BylineClient", "Discovery", "DocumentIO", "DocumentNames", "Documents",
        "Hooks", "JSONRPC", "LocalAPI", "NewsroomAPI", "Node", "Pairing", "Redux",
        "Replication", "Seats", "Storage", "Transport", "Wire", logging,
    ], path: "Tests/Simulation/Fuzzer", swiftSettings: instrumentation,
    linkerSettings: [.unsafeFlags(["-sanitize=fuzzer"])])

let package = Package(
    name: "byline",
    products: [
        .executable(name: "bylined", targets: ["bylined"]),
        .executable(name: "byline", targets: ["byline"]),
        .library(name: "BylineClient", targets: ["BylineClient"]),
        .library(name: "Redux", targets: ["Redux"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
        .package(url: "https://github.com/apple/swift-asn1", from: "1.7.4"),
        .package(url: "https://github.com/apple/swift-certificates", from: "1.21.1"),
        .package(url: "https://github.com/apple/swift-collections", from: "1.6.0"),
        .package(url: "https://github.com/apple/swift-crypto", from: "4.5.2"),
        .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
        .package(url: "https://github.com/apple/swift-nio-ssl", from: "2.37.6"),
        .package(url: "https://github.com/apple/swift-protobuf", from: "1.39.0"),
        .package(url: "https://github.com/apple/swift-system", from: "1.8.1"),
        .package(url: "https://github.com/groue/GRDB.swift", from: "7.10.0"),
        .package(url: "https://github.com/LebJe/TOMLKit", from: "0.6.0"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.13.0"),
        .package(url: "https://github.com/swiftlang/swift-subprocess", from: "1.0.2"),
    ],
    targets: Array([core, daemon, clients, editing, simulation, support, testTargets].joined())
        + (wantsFuzzer ? [fuzzer] : [])
)
