/// Computes check symbols and locates errors (Reed and Solomon, "Polynomial codes over certain
/// finite fields", 1960). Symbols are elements of GF(2^n) with the primitive element 2, whose first
/// powers are the code's roots.
struct ReedSolomon {
    private let powers: [Int]
    private let logarithms: [Int]
    /// The generator polynomial's coefficients, highest degree first, without the leading 1.
    private let generator: [Int]

    /// - Parameters:
    ///   - polynomial: the field's reducing polynomial.
    ///   - count: the number of check symbols per codeword.
    init(polynomial: Int, checks count: Int) {
        var powers = [1]
        while let last = powers.last {
            let doubled = last << 1
            let next = min(doubled, doubled ^ polynomial)
            if next == 1 { break }
            powers.append(next)
        }
        var logarithms = [Int](repeating: 0, count: powers.count + 1)
        for (exponent, power) in powers.enumerated() { logarithms[power] = exponent }
        func times(_ number: Int, _ exponent: Int) -> Int {
            number == 0 ? 0 : powers[(logarithms[number] + exponent) % powers.count]
        }
        var generator = [1]
        for root in 0..<count {
            let shifted = [0] + generator.map { times($0, root) }
            generator = zip(generator + [0], shifted).map { $0 ^ $1 }
        }
        self.powers = powers
        self.logarithms = logarithms
        self.generator = Array(generator.dropFirst())
    }

    /// Returns the check symbols that follow `data` in its codeword.
    func checks(of data: [Int]) -> [Int] {
        var rest = generator.map { _ in 0 }
        for symbol in data {
            let factor = symbol ^ rest[0]
            rest = zip(rest.dropFirst() + [0], generator).map { $0 ^ product($1, factor) }
        }
        return rest
    }

    /// Returns the position of a single wrong symbol, or nil if there are none or several.
    func error(in word: [Int]) -> Int? {
        let difference = word.reduce(0, ^)
        let weighted = word.reduce(0) { product($0, 2) ^ $1 }
        guard difference != 0, weighted != 0 else { return nil }
        let exponent = logarithms[weighted] - logarithms[difference]
        let place = word.count - 1 - (exponent + powers.count) % powers.count
        return place >= 0 ? place : nil
    }

    private func product(_ one: Int, _ other: Int) -> Int {
        guard one != 0, other != 0 else { return 0 }
        return powers[(logarithms[one] + logarithms[other]) % powers.count]
    }
}
