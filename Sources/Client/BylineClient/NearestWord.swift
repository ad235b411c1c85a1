extension Collection<String> {
    /// Returns the element whose spelling is closest to `word`, or nil if none is close.
    package func nearest(to word: String) -> String? {
        // No close word is twice as long, and comparing a very long one would take seconds.
        guard contains(where: { word.count <= 2 * $0.count + 2 }) else { return nil }
        // The distance counts insertions and deletions, so a substitution counts as two.
        return map { (word: $0, distance: word.difference(from: $0).count) }
            .min { $0.distance < $1.distance }
            .flatMap { $0.distance <= Swift.max(2, word.count / 3) ? $0.word : nil }
    }
}
