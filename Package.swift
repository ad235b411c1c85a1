// swift-tools-version: 6.2
import PackageDescription

let strict: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .treatAllWarnings(as: .error),
]

/// Tests run once: optimising them would take longer.
let tests = strict + [.unsafeFlags(["-Onone"], .when(configuration: .release))]

let nio: [Target.Dependency] = [
    .product(name: "NIOCore", package: "swift-nio"),
    .product(name: "NIOPosix", package: "swift-nio"),
]
let logging: Target.Dependency = .product(name: "Logging", package: "swift-log")
let subprocess: [Target.Dependency] = [
    .product(name: "Subprocess", package: "swift-subprocess"),
    .product(name: "SystemPackage", package: "swift-system"),
]
let documentShell: [Target.Dependency] = [
    "BylineClient", "DocumentIO", "Documents", "PrivateFiles",
]
let crypto: Target.Dependency = .product(name: "Crypto", package: "swift-crypto")
let argumentParser: Target.Dependency = .product(
    name: "ArgumentParser", package: "swift-argument-parser")

/// A layer of the core. It can use only those below it.
func layer(_ name: String, on lower: Target.Dependency) -> Target {
    .target(
        name: "Newsroom\(name)", dependencies: [lower, "Replication"],
        path: "Sources/Newsroom/\(name)", swiftSettings: strict)
}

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
    targets: [
        .systemLibrary(
            name: "CAvahi", providers: [.apt(["libavahi-client-dev", "libavahi-core-dev"])]),
        .systemLibrary(
            name: "CDBus", pkgConfig: "dbus-1", providers: [.apt(["libdbus-1-dev"])]),
        .systemLibrary(name: "CQREncode", providers: [.apt(["libqrencode-dev"])]),
        .systemLibrary(name: "CSpawn"),
        .target(name: "CStartup", publicHeadersPath: "."),
        .target(name: "StandardStreams", swiftSettings: strict),
        .target(name: "PrivateFiles", swiftSettings: strict),
        .target(name: "QRCodes", dependencies: ["CQREncode"], swiftSettings: strict),
        .target(name: "Redux", exclude: ["Redux.docc"], swiftSettings: strict),
        .target(name: "Replication", swiftSettings: strict),
        .target(name: "Vocabulary", swiftSettings: strict),
        layer("Values", on: "Vocabulary"),
        layer("Membership", on: "NewsroomValues"),
        layer("Peers", on: "NewsroomMembership"),
        layer("Log", on: "NewsroomPeers"),
        layer("Locking", on: "NewsroomLog"),
        .target(
            name: "Newsroom", dependencies: ["NewsroomLocking", "Redux", "Replication"],
            path: "Sources/Newsroom/Store", swiftSettings: strict),
        .target(
            name: "Wire",
            dependencies: [
                "Newsroom", "Replication", crypto,
                .product(name: "SwiftProtobuf", package: "swift-protobuf"),
            ],
            exclude: ["byline.proto", "Format1/format1.proto"],
            swiftSettings: strict),
        .target(
            name: "Discovery", dependencies: ["CAvahi", logging],
            swiftSettings: strict),
        .target(
            name: "Transport",
            dependencies: nio + [
                "Newsroom", "Replication", logging, crypto,
                .product(name: "NIOSSL", package: "swift-nio-ssl"),
                .product(name: "NIOTLS", package: "swift-nio"),
            ],
            swiftSettings: strict),
        .target(
            name: "Storage",
            dependencies: [
                "Newsroom", "PrivateFiles", "Replication", "Wire", crypto,
                .product(name: "GRDB", package: "GRDB.swift"),
            ],
            swiftSettings: strict),
        .target(
            name: "BylineClient",
            dependencies: nio + [
                "PrivateFiles",
                .product(name: "NIOHTTP1", package: "swift-nio"),
            ],
            exclude: ["BylineClient.docc"], swiftSettings: strict),
        .target(
            name: "LocalAPI",
            dependencies: nio + [
                "BylineClient", "PrivateFiles", logging, crypto,
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
            ],
            exclude: [
                "openapi.yaml", "redux/package.json", "redux/byline-redux.d.ts",
                "redux/testing.js", "redux/testing.d.ts",
            ],
            // In the program itself: only the two executables are installed.
            resources: [
                "index.html", "board.css", "board.js", "articles.js", "attention.js",
                "connection.js", "dialogs.js", "dom.js", "folders.js", "free.js", "history.js",
                "links.js", "news.js",
                "newsroom.js", "people.js", "words.js",
            ].map { .embedInCode("board/\($0)") } + [.embedInCode("redux/byline-redux.js")]
                + [
                    "actions", "article", "async", "changes", "client", "connector", "converge",
                    "demand", "editor",
                    "emitter", "errors", "follower", "http", "leader", "link", "locking", "reducer",
                    "save", "selectors", "store", "stream", "tab-locks", "working-copy",
                ].map { .embedInCode("redux/src/\($0).js") },
            swiftSettings: strict),
        .target(
            name: "Hooks",
            dependencies: subprocess + ["BylineClient", "PrivateFiles", logging],
            swiftSettings: strict),
        .target(
            name: "Notifications", dependencies: ["BylineClient", "CDBus", logging],
            swiftSettings: strict),
        .target(
            name: "Documents", dependencies: ["BylineClient", "PrivateFiles"],
            swiftSettings: strict),
        .target(
            name: "DocumentIO",
            dependencies: ["BylineClient", "Documents", "PrivateFiles", crypto],
            swiftSettings: strict),
        .target(name: "Folders", dependencies: documentShell, swiftSettings: strict),
        .target(name: "JSONRPC", dependencies: ["BylineClient"], swiftSettings: strict),
        .target(
            name: "LanguageServer",
            dependencies: documentShell + ["JSONRPC"],
            swiftSettings: strict),
        .target(
            name: "Agents", dependencies: documentShell + ["JSONRPC"],
            swiftSettings: strict),
        .target(
            name: "Comparison",
            resources: [
                "alignment",
                "marks",
                "merge",
                "merge_body",
                "merge_diff3",
                "merge_edits",
                "merge_ids",
                "merge_names",
                "merge_numbers",
                "merge_odt",
                "merge_package",
                "merge_parts",
                "merge_plain",
                "merge_report",
                "merge_runs",
                "merge_sentences",
                "merge_styles",
                "merge_verify",
                "merge_xml",
                "office_compare",
                "office_connection",
                "office_content",
                "office_documents",
                "office_formats",
                "office_marks",
                "office_resolver",
                "office_window",
                "package",
                "remainder",
                "texts",
                "word_diff",
            ].map { .embedInCode($0 + ".py") },
            swiftSettings: strict),
        .target(name: "Logind", dependencies: ["CDBus", logging], swiftSettings: strict),
        .target(
            name: "Node",
            dependencies: nio + [
                "BylineClient", "Discovery", "Newsroom", "Redux", "Replication", "Storage",
                "Transport", "Wire", logging, crypto,
            ],
            swiftSettings: strict),
        .target(
            name: "NewsroomAPI",
            dependencies: [
                "BylineClient", "Hooks", "LocalAPI", "Newsroom", "Node", "Notifications", "Redux",
                "Replication", "Storage", "Transport", "Wire", logging,
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
            ],
            swiftSettings: strict),
        .target(
            name: "Doctor",
            dependencies: subprocess + [
                "BylineClient", "Discovery", "DocumentIO", "Folders", "Newsroom", "PrivateFiles",
                "Replication",
                "Storage", "Transport", "Wire",
            ],
            swiftSettings: strict),
        .executableTarget(
            name: "bylined",
            dependencies: nio + subprocess + [
                "BylineClient", "CSpawn", "CStartup", "Discovery", "Doctor", "Hooks", "LocalAPI",
                "Logind",
                "Newsroom", "NewsroomAPI", "Node", "Notifications", "Redux", "Replication",
                "StandardStreams", "Storage", "Transport", "Wire", argumentParser, logging,
                .product(name: "TOMLKit", package: "TOMLKit"),
                .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
                .product(name: "UnixSignals", package: "swift-service-lifecycle"),
            ],
            swiftSettings: strict),
        .executableTarget(
            name: "byline",
            dependencies: [
                "Agents", "BylineClient", "CStartup", "Comparison", "DocumentIO", "Documents",
                "Folders",
                "JSONRPC", "LanguageServer", "QRCodes", "StandardStreams",
                "Vocabulary", argumentParser,
                .product(name: "UnixSignals", package: "swift-service-lifecycle"),
            ],
            swiftSettings: strict),
        .target(
            name: "Simulator",
            dependencies: [
                "Newsroom", "Redux", "Replication", "Wire",
                .product(name: "HeapModule", package: "swift-collections"),
            ],
            swiftSettings: strict),
        .target(
            name: "DocumentSimulator",
            dependencies: [
                "BylineClient", "Documents", "Newsroom", "NewsroomAPI", "Replication", "Simulator",
            ],
            swiftSettings: strict),
        .executableTarget(
            name: "simulate",
            dependencies: [
                "DocumentSimulator", "Newsroom", "Simulator", "StandardStreams", argumentParser,
            ],
            swiftSettings: strict),
        .target(name: "CSerialTests", path: "Tests/CSerialTests", publicHeadersPath: "."),
        // What several test targets use.
        .target(
            name: "TestSupport", dependencies: subprocess + ["CDBus", "CSerialTests"],
            path: "Tests/TestSupport", swiftSettings: strict),
        .testTarget(name: "ReduxTests", dependencies: ["Redux"], swiftSettings: tests),
        .testTarget(
            name: "VocabularyTests",
            dependencies: ["BylineClient", "QRCodes", "TestSupport", "Vocabulary"],
            swiftSettings: tests),
        .testTarget(
            name: "ReplicationTests", dependencies: ["Newsroom", "Replication"],
            swiftSettings: tests),
        .testTarget(
            name: "NewsroomTests", dependencies: ["Newsroom", "Redux", "Replication", "Wire"],
            swiftSettings: tests),
        .testTarget(
            name: "WireTests",
            dependencies: ["Newsroom", "Replication", "Wire", crypto],
            swiftSettings: tests),
        .testTarget(
            name: "DiscoveryTests", dependencies: ["Discovery", "TestSupport", logging],
            swiftSettings: tests),
        .testTarget(
            name: "TransportTests",
            dependencies: nio + [
                "Newsroom", "Replication", "TestSupport", "Transport", logging, crypto,
                .product(name: "NIOSSL", package: "swift-nio-ssl"),
            ],
            swiftSettings: tests),
        .testTarget(
            name: "StorageTests",
            dependencies: [
                "Newsroom", "Replication", "Storage", "TestSupport", "Wire",
                .product(name: "GRDB", package: "GRDB.swift"),
            ],
            swiftSettings: tests),
        .testTarget(
            name: "LocalAPITests",
            dependencies: nio + [
                "BylineClient", "LocalAPI", "Newsroom", "TestSupport", logging,
                .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
            ],
            exclude: ["redux"],
            swiftSettings: tests),
        .testTarget(
            name: "HooksTests", dependencies: ["BylineClient", "Hooks", "TestSupport", logging],
            swiftSettings: tests),
        .testTarget(
            name: "NotificationsTests",
            dependencies: ["BylineClient", "Notifications", "TestSupport", logging],
            swiftSettings: tests),
        .testTarget(
            name: "DocumentsTests",
            dependencies: ["BylineClient", "DocumentSimulator", "Documents"],
            exclude: ["file-events.txt"], swiftSettings: tests),
        .testTarget(
            name: "FoldersTests",
            dependencies: [
                "Agents", "BylineClient", "DocumentIO", "Documents", "Folders", "TestSupport",
            ],
            swiftSettings: tests),
        .testTarget(
            name: "LanguageServerTests",
            dependencies: ["Documents", "JSONRPC", "LanguageServer", "Newsroom"],
            swiftSettings: tests),
        .testTarget(
            name: "LogindTests", dependencies: ["Logind", "TestSupport", logging],
            swiftSettings: tests),
        .testTarget(
            name: "DoctorTests",
            dependencies: ["BylineClient", "Doctor", "Newsroom", "Transport"],
            swiftSettings: tests),
        .testTarget(
            name: "SimulatorTests",
            dependencies: [
                "Newsroom", "Redux", "Replication", "Simulator", "Storage", "TestSupport", "Wire",
                "simulate",
            ],
            exclude: ["Regressions"], swiftSettings: tests),
        .testTarget(
            name: "BylinedTests",
            dependencies: [
                "BylineClient", "LocalAPI", "Newsroom", "NewsroomAPI", "Replication", "Simulator",
                "bylined",
            ],
            swiftSettings: tests),
        .testTarget(
            name: "ReleaseTests",
            dependencies: [
                "Newsroom", "Redux", "Replication", "Storage", "TestSupport", "Wire",
                .product(name: "GRDB", package: "GRDB.swift"),
                .product(name: "SwiftProtobuf", package: "swift-protobuf"),
            ],
            swiftSettings: tests),
        .testTarget(name: "TidyTests", swiftSettings: tests),
        .testTarget(
            name: "LabTests", dependencies: ["TestSupport"],
            exclude: ["cms", "editors", "firefox.py", "integrations", "node", "redux", "rogue"],
            swiftSettings: tests),
    ]
)
