/// A command with an article among its arguments. Its hints are printed before it runs, so that no
/// answer about a mistyped article reads like an all-clear. `locks` prints them with its answer.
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
        ArticleHints(typed: [argument.article], home: daemon.home, use: .explains)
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

extension VersionsCommand: ArticleCommand {
    var hints: ArticleHints { ArticleHints(typed: [file.file], home: daemon.home) }
}

extension RestoreCommand: ArticleCommand {
    var hints: ArticleHints { ArticleHints(typed: [file.file], home: daemon.home) }
}

extension MergeCommand: ArticleCommand {
    var hints: ArticleHints { ArticleHints(typed: [file.file], home: daemon.home) }
}

extension DiffCommand: ArticleCommand {
    var hints: ArticleHints { ArticleHints(typed: [texts.file.file], home: daemon.home) }
}

extension CompareCommand: ArticleCommand {
    var hints: ArticleHints { ArticleHints(typed: resolver ? [] : [texts.file.file], home: home) }
}

extension ConflictsCommand: ArticleCommand {
    var hints: ArticleHints {
        ArticleHints(typed: [resolved].compactMap(\.self), home: daemon.home)
    }
}

extension GuardCommand: ArticleCommand {
    var hints: ArticleHints { ArticleHints(typed: [path].compactMap(\.self), home: home) }
}
