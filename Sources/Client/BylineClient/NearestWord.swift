extension Sequence<String> {
    /// Returns the element whose spelling is closest to `word`, or nil if none is close.
    package func nearest(to word: String) -> String? {
        // The distance counts insertions and deletions, so a substitution counts as two.
        map { (word: $0, distance: word.difference(from: $0).count) }
            .min { $0.distance < $1.distance }
            .flatMap { $0.distance <= Swift.max(2, word.count / 3) ? $0.word : nil }
    }
}
