import Foundation
import PackagePlugin

/// Compiles a target's pages, scripts and data into it, so that they always match the daemon.
/// They are in `EmbeddedFiles.texts`, by their paths in the target.
/// SwiftPM's own `embedInCode` needs every file listed by hand.
@main struct EmbedFiles: BuildToolPlugin {
    func createBuildCommands(context: PluginContext, target: any Target) -> [Command] {
        let inputs = (target.sourceModule?.sourceFiles.map(\.url) ?? [])
            .filter { ["html", "css", "js", "json"].contains($0.pathExtension) }
        let script = context.package.directoryURL.appending(path: "scripts/embed")
        let output = context.pluginWorkDirectoryURL.appending(path: "EmbeddedFiles.swift")
        return [
            .buildCommand(
                displayName: "Embedding the files of \(target.name)",
                executable: URL(filePath: "/bin/sh"),
                arguments: [script.path, output.path, target.directoryURL.path]
                    + inputs.map(\.path).sorted(),
                inputFiles: inputs + [script], outputFiles: [output])
        ]
    }
}
