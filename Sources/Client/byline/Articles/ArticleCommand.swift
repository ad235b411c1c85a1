/// A command with an article among its arguments. Its hints are printed if it fails. The command
/// itself prints them if it succeeds with an answer that could mislead, and before it waits.
protocol ArticleCommand {
    var hints: ArticleHints { get }
}

/// A command with exactly one article.
protocol SingleArticleCommand: ArticleCommand {
    var argument: ArticleArgument { get }
    var daemon: DaemonOptions { get }
}

extension SingleArticleCommand {
    var hints: ArticleHints { ArticleHints(typed: [argument.article], home: daemon.home) }
}

extension AnswerCommand: SingleArticleCommand {}
extension AskCommand: SingleArticleCommand {}
extension CheckCommand: SingleArticleCommand {}
extension SavedCommand: SingleArticleCommand {}
extension UnsavedCommand: SingleArticleCommand {}
extension UnwaitCommand: SingleArticleCommand {}

extension ClaimCommand: ArticleCommand {
    var hints: ArticleHints {
        ArticleHints(typed: [argument.article] + more, home: daemon.home, use: .claims)
    }
}

extension TakeCommand: ArticleCommand {
    var hints: ArticleHints {
        ArticleHints(typed: [argument.article], home: daemon.home, use: .claims)
    }
}

extension EditCommand: ArticleCommand {
    var hints: ArticleHints { ArticleHints(typed: [target.article], home: home, use: .claims) }
}

extension WhyCommand: ArticleCommand {
    var hints: ArticleHints {
        ArticleHints(typed: [argument.article], home: daemon.home, use: .needsOnlyFiles)
    }
}

extension ViewCommand: ArticleCommand {
    var hints: ArticleHints { ArticleHints(typed: [target.article], home: home) }
}

extension ReleaseCommand: ArticleCommand {
    var hints: ArticleHints {
        ArticleHints(typed: [article].compactMap(\.self) + more, home: daemon.home)
    }
}

extension GiveCommand: ArticleCommand {
    var hints: ArticleHints { ArticleHints(typed: all ? [] : [article], home: daemon.home) }
}

extension HistoryCommand: ArticleCommand {
    var hints: ArticleHints { ArticleHints(typed: [article].compactMap(\.self), home: daemon.home) }
}

extension UndoCommand: ArticleCommand {
    var hints: ArticleHints { ArticleHints(typed: [article].compactMap(\.self), home: daemon.home) }
}

/// A command about a file's texts, for which a similar lock without a file does not matter.
protocol FileCommand: ArticleCommand {
    var typedFile: String? { get }
    var home: HomeOption { get }
}

extension FileCommand {
    var hints: ArticleHints {
        ArticleHints(typed: [typedFile].compactMap(\.self), home: home, use: .needsOnlyFiles)
    }
}

extension VersionsCommand: FileCommand {
    var typedFile: String? { file.file }
    var home: HomeOption { daemon.home }
}

extension RestoreCommand: FileCommand {
    var typedFile: String? { file.file }
    var home: HomeOption { daemon.home }
}

extension MergeCommand: FileCommand {
    var typedFile: String? { file.file }
    var home: HomeOption { daemon.home }
}

extension DiffCommand: FileCommand {
    var typedFile: String? { texts.file.file }
    var home: HomeOption { daemon.home }
}

extension CompareCommand: FileCommand {
    var typedFile: String? { resolver ? nil : texts.file.file }
}

extension ConflictsCommand: FileCommand {
    var typedFile: String? { resolved }
    var home: HomeOption { daemon.home }
}

extension GuardCommand: FileCommand {
    var typedFile: String? { path }
}
